-- How far the leading replica has read the topics. The epoch fences off earlier leaders.
CREATE TABLE topic_position (reader text PRIMARY KEY, epoch bigint NOT NULL, position jsonb NOT NULL);

-- One row: how far the events were pruned.
CREATE TABLE store (pruned_event bigint NOT NULL);
INSERT INTO store VALUES (0);
COMMENT ON COLUMN store.pruned_event IS 'events up to this one are not all kept';

-- A rollup's chain up to its last accepted block.
CREATE TABLE chain (
    chain_id      bigint PRIMARY KEY,
    term          bigint NOT NULL,
    since         bigint,
    head          bytea,
    next_slot     bigint,
    next_sequence bigint,
    finalized     bigint
);
COMMENT ON COLUMN chain.term IS 'that of its last sequencer''s claim';
COMMENT ON COLUMN chain.since IS 'the head from which this store follows the rollup';
COMMENT ON COLUMN chain.finalized IS 'no rewind goes below this block';
COMMENT ON COLUMN chain.head IS 'the last accepted block as a verdict, with all mailbox roots; null until a slot names the rollup';
COMMENT ON COLUMN chain.next_sequence IS 'with next_slot: the first instance that the log may still start';

-- A bundle instance that is undecided, or committed but not yet in an accepted block of the rollup.
CREATE TABLE instance (
    chain_id       bigint  NOT NULL,
    slot           bigint  NOT NULL,
    sequence       bigint  NOT NULL,
    start          bytea   NOT NULL,
    released       integer NOT NULL,
    committed      boolean NOT NULL,
    candidate      bytea,
    candidate_term bigint,
    candidate_at   timestamptz,
    verdict        bytea,
    PRIMARY KEY (chain_id, slot, sequence)
);
COMMENT ON COLUMN instance.candidate IS 'the CandidateBlock that was voted on, if it is accepted';
COMMENT ON COLUMN instance.verdict IS 'that on the candidate block: it holds the messages of the xT';
ALTER TABLE instance ALTER COLUMN candidate SET STORAGE EXTERNAL;

-- A block or candidate block without a verdict yet.
CREATE TABLE waiting (
    position bigint      GENERATED ALWAYS AS IDENTITY,
    chain_id bigint      NOT NULL,
    hash     bytea       NOT NULL,
    vote     integer     NOT NULL,
    term     bigint      NOT NULL,
    at       timestamptz NOT NULL,
    message  bytea       NOT NULL,
    PRIMARY KEY (chain_id, hash, vote)
);
COMMENT ON COLUMN waiting.vote IS 'that of a candidate block; 0 for a block';
ALTER TABLE waiting ALTER COLUMN message SET STORAGE EXTERNAL;

-- Verdicts that may not be in the verdict topic yet.
CREATE TABLE unsent_verdict (
    id      bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    message bytea NOT NULL
);

-- An accepted block.
CREATE TABLE block (
    chain_id          bigint      NOT NULL,
    number            bigint      NOT NULL,
    hash              bytea       NOT NULL,
    parent_hash       bytea       NOT NULL,
    slot              bigint      NOT NULL,
    sealed_at         timestamptz NOT NULL,
    state_root        bytea       NOT NULL,
    transactions_root bytea       NOT NULL,
    receipts_root     bytea       NOT NULL,
    transactions      integer     NOT NULL,
    size              integer     NOT NULL,
    included_xts      text[]      NOT NULL,
    checked_by        text        NOT NULL,
    message           bytea       NOT NULL,
    verdict           bytea       NOT NULL,
    stored_at         timestamptz NOT NULL,
    PRIMARY KEY (chain_id, hash)
);
CREATE INDEX block_by_number ON block (chain_id, number);
COMMENT ON COLUMN block.slot IS 'the slot of its timestamp';
COMMENT ON COLUMN block.message IS 'the L2Block as in Kafka: RLP, receipts and proofs in one zstd frame';
-- Disable compression: the message is already compressed.
ALTER TABLE block ALTER COLUMN message SET STORAGE EXTERNAL;

-- The effect of an OP block on the mailbox, until the rollup has finalized the block. The row at
-- position 0 describes the block, and each later row one of its bundles.
CREATE TABLE placement (
    chain_id bigint  NOT NULL,
    number   bigint  NOT NULL,
    position integer NOT NULL,
    xts      integer NOT NULL,
    start    bytea,
    verdict  bytea   NOT NULL,
    PRIMARY KEY (chain_id, number, position)
);
COMMENT ON COLUMN placement.start IS 'the StartSC with those of the bundle''s xTs that the block holds';
COMMENT ON COLUMN placement.verdict IS
  'at position 0 the parent''s mailbox roots and the resets; else the xTs'' messages';

-- A block that was accepted, and that a rewind has dropped. A sequencer reads its lost xTs here.
CREATE TABLE dropped_block (
    chain_id   bigint      NOT NULL,
    hash       bytea       NOT NULL,
    base       bigint      NOT NULL,
    message    bytea       NOT NULL,
    dropped_at timestamptz NOT NULL,
    PRIMARY KEY (chain_id, hash)
);
COMMENT ON COLUMN dropped_block.base IS 'the number of the highest block that stayed';
ALTER TABLE dropped_block ALTER COLUMN message SET STORAGE EXTERNAL;

-- The highest block of each rollup that a superblock settles. Rows of void superblocks are deleted.
CREATE TABLE settled (
    chain_id     bigint NOT NULL,
    superblock   bigint NOT NULL,
    number       bigint NOT NULL,
    finalized_at timestamptz,
    PRIMARY KEY (chain_id, superblock)
);
CREATE INDEX settled_by_superblock ON settled (superblock);
CREATE INDEX settled_by_number ON settled (chain_id, number);

-- Block events. Ids follow commit order, because only one replica writes.
CREATE TABLE event (
    id         bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    at         timestamptz NOT NULL,
    kind       text        NOT NULL,
    chain_id   bigint      NOT NULL,
    slot       bigint      NOT NULL,
    number     bigint      NOT NULL,
    hash       bytea       NOT NULL,
    superblock bigint,
    reason     text,
    detail     text
);
CREATE INDEX event_by_chain ON event (chain_id, id);
CREATE INDEX event_by_time ON event (at);

CREATE FUNCTION notify_news() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_notify(TG_TABLE_SCHEMA || '_news', '');
  RETURN NULL;
END
$$;

CREATE TRIGGER notify_news AFTER INSERT ON event FOR EACH STATEMENT EXECUTE FUNCTION notify_news();

-- Each block's settlement status. A block is settled by the first superblock with a head at or above it.
CREATE VIEW block_finality AS
SELECT b.chain_id, b.number, b.hash, b.parent_hash, b.slot, b.sealed_at, b.state_root,
       b.transactions_root, b.receipts_root, b.transactions, b.size, b.included_xts, b.checked_by,
       b.stored_at, s.superblock,
       CASE WHEN s.superblock IS NULL THEN 'ACCEPTED'
            WHEN s.finalized_at IS NULL THEN 'INCLUDED'
            ELSE 'FINALIZED'
       END AS finality
  FROM block b
  LEFT JOIN LATERAL (SELECT superblock, finalized_at
                       FROM settled
                      WHERE settled.chain_id = b.chain_id AND settled.number >= b.number
                      ORDER BY settled.number, superblock
                      LIMIT 1) s ON true;

-- A backup of the slot topic's latest records, in case Kafka loses them.
CREATE TABLE slot_record (
    log_offset bigint      PRIMARY KEY,
    at         timestamptz NOT NULL,
    record     bytea       NOT NULL
);
COMMENT ON COLUMN slot_record.record IS 'as in Kafka: key, value and headers';
