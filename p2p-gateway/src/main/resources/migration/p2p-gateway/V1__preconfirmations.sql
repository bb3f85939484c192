-- A valid commitment, keyed by the hash of its preconfirmation.
CREATE TABLE commitment (
    chain_id     bigint      NOT NULL,
    hash         bytea       NOT NULL,
    block_number numeric(78) NOT NULL,
    window_end   numeric(78) NOT NULL,
    signer       bytea       NOT NULL,
    txlist_hash  bytea,
    signed       bytea       NOT NULL,
    PRIMARY KEY (chain_id, hash)
);
CREATE INDEX commitment_by_number ON commitment (chain_id, block_number);
COMMENT ON COLUMN commitment.signed IS 'the 382 bytes of the SSZ SignedCommitment, its s the lower one';

-- A transaction list, reference-counted by its commitments.
CREATE TABLE txlist (
    chain_id     bigint      NOT NULL,
    hash         bytea       NOT NULL,
    refs         integer     NOT NULL,
    named        boolean     NOT NULL,
    lowest_block numeric(78) NOT NULL,
    size         integer     NOT NULL,
    body         bytea,
    stored_at    timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (chain_id, hash)
);
CREATE INDEX txlist_missing ON txlist (chain_id, lowest_block) WHERE body IS NULL;
CREATE INDEX txlist_unnamed ON txlist (chain_id, stored_at) WHERE refs = 0;
COMMENT ON COLUMN txlist.body IS 'null while it is missing';
-- Transaction lists are already compressed.
ALTER TABLE txlist ALTER COLUMN body SET STORAGE EXTERNAL;

-- Each chain's head and its last block confirmed on L1.
CREATE TABLE node_state (
    chain_id        bigint PRIMARY KEY,
    head_number     numeric(78) NOT NULL DEFAULT 0,
    head_window_end numeric(78) NOT NULL DEFAULT 0,
    tip_number      numeric(78),
    tip_hash        bytea
);

-- The id of a validated gossip message, kept for deduplication until it expires.
CREATE TABLE seen_message (
    chain_id bigint      NOT NULL,
    id       bytea       NOT NULL,
    until    timestamptz NOT NULL,
    PRIMARY KEY (chain_id, id)
);
CREATE INDEX seen_message_until ON seen_message (chain_id, until);

-- A commitment that cannot be validated yet.
CREATE TABLE pending (
    id           bigint GENERATED ALWAYS AS IDENTITY,
    chain_id     bigint      NOT NULL,
    hash         bytea       NOT NULL,
    parent       bytea       NOT NULL,
    block_number numeric(78) NOT NULL,
    missing      text        NOT NULL,
    peer         text        NOT NULL,
    since        timestamptz NOT NULL,
    signer       bytea       NOT NULL,
    signed       bytea       NOT NULL,
    -- The key includes the signer, because anyone can re-sign a preconfirmation.
    PRIMARY KEY (chain_id, hash, signer)
);
CREATE INDEX pending_by_parent ON pending (chain_id, parent);
CREATE INDEX pending_by_peer ON pending (chain_id, peer, id);
CREATE INDEX pending_by_age ON pending (chain_id, id);

-- A signer's first commitment for a slot and block number, kept to detect equivocation.
CREATE TABLE promise (
    chain_id     bigint      NOT NULL,
    signer       bytea       NOT NULL,
    window_end   numeric(78) NOT NULL,
    block_number numeric(78) NOT NULL,
    hash         bytea       NOT NULL,
    signed       bytea       NOT NULL,
    PRIMARY KEY (chain_id, signer, window_end, block_number)
);
COMMENT ON COLUMN promise.signed IS 'what proves it, also when the commitment is gone';

-- Proof of equivocation: two commitments by one signer for the same slot and block number.
CREATE TABLE evidence (
    id           bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    chain_id     bigint      NOT NULL,
    signer       bytea       NOT NULL,
    window_end   numeric(78) NOT NULL,
    block_number numeric(78) NOT NULL,
    first        bytea       NOT NULL,
    second       bytea       NOT NULL,
    UNIQUE (chain_id, first, second)
);

-- The records in preconf.commitment and preconf.txlist. Rows are written in batches, after their records
-- are in Kafka and before the read position is saved.
CREATE TABLE kafka_record (
    chain_id bigint      NOT NULL,
    id       bytea       NOT NULL,
    noted_at timestamptz NOT NULL,
    PRIMARY KEY (chain_id, id)
);
CREATE INDEX kafka_record_by_age ON kafka_record (noted_at);
COMMENT ON COLUMN kafka_record.id IS 'a list''s hash, or the hash of a SignedCommitment';

-- A Kafka consumer's position, saved only after the preceding records have been applied.
CREATE TABLE topic_position (reader text PRIMARY KEY, epoch bigint NOT NULL, position jsonb NOT NULL);
