-- Where the leader resumes in the slot topic, just before a slot's opening. Every transaction that
-- writes locks this row first, so that a deposed leader fails and event ids grow in the order of commits.
CREATE TABLE topic_position (reader text PRIMARY KEY, epoch bigint NOT NULL, position jsonb NOT NULL);

-- Every superblock ever built. A slot has at most one.
CREATE TABLE superblock (
  slot bigint PRIMARY KEY,
  number bigint NOT NULL,
  hash bytea NOT NULL,
  parent_hash bytea NOT NULL,
  blocks_root bytea NOT NULL,
  xts_hash bytea NOT NULL,
  -- How many settlement rollbacks had been applied before this superblock.
  roll_backs bigint NOT NULL,
  status text NOT NULL CHECK (
    status IN ('QUEUED', 'SENT', 'INCLUDED', 'FINALIZED', 'ROLLED_BACK', 'REFUSED')),
  refusal text,
  -- Whether the leader was asked to rebuild this refused superblock.
  rebuild boolean NOT NULL,
  -- How many bundles the superblock settles.
  bundles integer NOT NULL,
  -- Once the log has voided the superblock: the position after its last bundle, among those of all void superblocks.
  void_end bigint,
  -- The SlotClosed record as it is on the wire; kept as long as settlement may roll back to it.
  slot_closed bytea,
  -- The settlement state after this superblock; pruned together with slot_closed.
  settled bytea,
  -- Why the published superblock failed its periodic verification, if it did.
  fault text,
  -- Whether L1 has included or finalized the superblock since its last verification. Persisted so that
  -- an outage cannot cause the verification to be skipped.
  unverified boolean NOT NULL DEFAULT false,
  l1_transaction bytea,
  l1_block_number bigint,
  l1_block_hash bytea,
  closed_at timestamptz NOT NULL,
  queued_at timestamptz NOT NULL,
  included_at timestamptz,
  finalized_at timestamptz
);
-- The chain of superblocks holds each number once.
CREATE UNIQUE INDEX superblock_chain ON superblock (number)
  WHERE status NOT IN ('ROLLED_BACK', 'REFUSED');
CREATE INDEX superblock_number ON superblock (number, slot);
CREATE INDEX superblock_hash ON superblock (hash);
-- Superblocks that are not final yet, or were refused.
CREATE INDEX superblock_open ON superblock (number)
  WHERE status IN ('QUEUED', 'SENT', 'INCLUDED', 'REFUSED');

CREATE INDEX superblock_refusal ON superblock (queued_at) WHERE refusal IS NOT NULL;
CREATE INDEX superblock_void ON superblock (void_end) WHERE void_end IS NOT NULL;
CREATE INDEX superblock_fault ON superblock (number) WHERE fault IS NOT NULL;
CREATE INDEX superblock_unverified ON superblock (number) WHERE unverified;
CREATE INDEX superblock_whole ON superblock (slot) WHERE slot_closed IS NOT NULL;

CREATE TABLE superblock_block (
  slot bigint NOT NULL REFERENCES superblock ON DELETE CASCADE,
  chain_id bigint NOT NULL,
  number bigint NOT NULL,
  hash bytea NOT NULL,
  PRIMARY KEY (slot, chain_id)
);

CREATE TABLE superblock_xt (
  slot bigint NOT NULL REFERENCES superblock ON DELETE CASCADE,
  position integer NOT NULL,
  xt_id bytea NOT NULL,
  PRIMARY KEY (slot, position)
);

-- Every L1 transaction, signed and stored before it is sent. All use the publisher's nonce sequence.
CREATE TABLE publish_attempt (
  nonce bigint NOT NULL,
  ordinal integer NOT NULL,
  superblock bytea NOT NULL,
  transaction bytea NOT NULL,
  raw bytea NOT NULL,
  max_fee bigint NOT NULL,
  priority_fee bigint NOT NULL,
  gas_limit bigint NOT NULL,
  prepared_at_block bigint NOT NULL,
  prepared_at timestamptz NOT NULL,
  sent_at timestamptz,
  PRIMARY KEY (nonce, ordinal)
);
CREATE INDEX publish_attempt_superblock ON publish_attempt (superblock);

-- One row: the L1 sync position and the state of settlement rollbacks.
CREATE TABLE settlement (
  one smallint PRIMARY KEY DEFAULT 1 CHECK (one = 1),
  roll_backs bigint NOT NULL,
  held bigint,
  followed bigint NOT NULL,
  -- The highest L1 block that was seen. A node whose head is lower is behind, also after a restart.
  seen bigint NOT NULL DEFAULT 0,
  announced bigint NOT NULL,
  -- How many bundles of void superblocks the leader has taken back into its ledger.
  returned_bundles bigint NOT NULL DEFAULT 0,
  -- The id of the last pruned event.
  events_gone bigint NOT NULL DEFAULT 0
);

-- Settlement rollbacks that became final.
CREATE TABLE roll_back (
  ordinal bigint PRIMARY KEY,
  last_valid bigint NOT NULL,
  last_valid_hash bytea NOT NULL,
  l1_block_number bigint NOT NULL,
  l1_block_hash bytea NOT NULL,
  applied_at timestamptz NOT NULL
);

-- Superblock events in order. Feeds the superblock topic and the SSE streams.
CREATE TABLE superblock_event (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  type text NOT NULL,
  number bigint,
  hash bytea,
  slot bigint,
  l1_transaction bytea,
  l1_block_number bigint,
  l1_block_hash bytea,
  roll_back bigint,
  reason text,
  at timestamptz NOT NULL
);

-- Wakes the leader's announcer and the event streams of every replica.
CREATE FUNCTION notify_news() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_notify(TG_TABLE_SCHEMA || '_news', '');
  RETURN NULL;
END
$$;

CREATE TRIGGER notify_news AFTER INSERT ON superblock_event FOR EACH ROW EXECUTE FUNCTION notify_news();
