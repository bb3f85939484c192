-- The queue itself. Every writer locks this row first, so there is one writer at a time,
-- the bounds hold exactly, and the ids of events grow in the order in which they become visible.
CREATE TABLE queue (
  single boolean PRIMARY KEY DEFAULT true CHECK (single),
  -- How many xTs wait; equal to the number of those in QUEUED or CANCELLING.
  waiting integer NOT NULL DEFAULT 0,
  paused_since timestamptz,
  -- The highest id of an event that was deleted.
  pruned_event bigint NOT NULL DEFAULT 0,
  -- The last slot of the log, and the rollups that take part in it.
  slot bigint NOT NULL DEFAULT 0,
  chains bigint[] NOT NULL DEFAULT '{}'
);

INSERT INTO queue DEFAULT VALUES;

-- The leader tells the other replicas which groups of rollups are overloaded, in JSON. The text holds
-- a timestamp and soon expires, so it needs neither the queue's lock nor the leader's epoch.
CREATE TABLE overload (single boolean PRIMARY KEY DEFAULT true CHECK (single), backlogs text NOT NULL);

-- The applied Kafka offsets. The epoch increases with each leader, and fences off deposed leaders.
CREATE TABLE topic_position (reader text PRIMARY KEY, epoch bigint NOT NULL, position jsonb NOT NULL);

-- No foreign key refers to this table, because it would lock the xT's row for each insert. Pruning
-- deletes the rows of the other tables together with their xT.
CREATE TABLE xt (
  seq bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  id bytea NOT NULL UNIQUE,
  -- The binding hash. A copy of an xT with other signatures has the same one, and so the same row.
  binding bytea NOT NULL UNIQUE,
  -- A cancelled xT never enters the queue again. Its row stays at least until its deadline.
  cancelled boolean NOT NULL DEFAULT false,
  -- The canonical XTRequest. Not public before the xT commits.
  request bytea NOT NULL,
  chains bigint[] NOT NULL,
  signers bytea[] NOT NULL,
  -- The accounts whose reputation and penalties apply: the signers, or the user named by a trusted relayer.
  -- Empty if a third party may have submitted the xT.
  owners bytea[] NOT NULL,
  -- The IP address or API key that submitted the xT. Never public, and emptied when it commits or fails.
  caller text NOT NULL,
  rank bigint NOT NULL,
  queued_at timestamptz NOT NULL,
  -- The deadline of the xT's binding.
  expires_at timestamptz NOT NULL,
  status text NOT NULL,
  attempts integer NOT NULL,
  -- The xT's last two-phase commit instance.
  slot bigint,
  sequence bigint,
  superblock bigint,
  l1_transaction bytea,
  -- Why the xT was last aborted or requeued, in JSON.
  reason text,
  -- The total gas limit of all legs, and the refundable reputation staked by each owner.
  gas_limits bigint NOT NULL,
  stake bigint NOT NULL,
  -- Whether reputation covers the xT. NULL means that it is blocked until a recheck at check_at.
  covered boolean,
  check_at timestamptz,
  -- Whether the xT waits for a nonce that no xT holds.
  behind_gap boolean NOT NULL DEFAULT false,
  -- Whether the xT was resubmitted after it had ended.
  resent boolean NOT NULL DEFAULT false,
  -- The xT that has taken one of this xT's nonces. A replaced xT is also cancelled.
  replaced_by bytea,
  -- The slot for which the leader plans and offers the xT, until that slot decides it or is over.
  offered_slot bigint,
  ended_at timestamptz
);

-- For lists by status.
CREATE INDEX xt_status ON xt (status, seq);
CREATE INDEX xt_instance ON xt (slot, sequence);
CREATE INDEX xt_offered ON xt (offered_slot) WHERE offered_slot IS NOT NULL;
CREATE INDEX xt_expiring ON xt (expires_at) WHERE status = 'QUEUED';
CREATE INDEX xt_held_back ON xt (check_at, rank)
  WHERE covered IS NULL AND status = 'QUEUED' AND offered_slot IS NULL;
CREATE INDEX xt_superblock ON xt (superblock) WHERE superblock IS NOT NULL;
CREATE INDEX xt_ended ON xt (ended_at) WHERE ended_at IS NOT NULL;

-- The accepted blocks that hold an xT, by the xT's last instance. A verdict may be read before the
-- slot topic says which xTs the instance holds.
CREATE TABLE inclusion (
  slot bigint NOT NULL,
  sequence bigint NOT NULL,
  chain bigint NOT NULL,
  number bigint NOT NULL,
  hash bytea NOT NULL,
  PRIMARY KEY (slot, sequence, chain)
);
CREATE INDEX inclusion_by_block ON inclusion (chain, number);

-- The latest run of each leg, from the block store's verdicts. Private until an event publishes it.
CREATE TABLE leg_result (
  xt bigint NOT NULL,
  chain bigint NOT NULL,
  slot bigint NOT NULL,
  sequence bigint NOT NULL,
  -- Orders a leg's executions within one instance: first for votes, then in accepted blocks.
  run bigint NOT NULL,
  gas_used bigint NOT NULL,
  -- A LegReport in JSON.
  result text NOT NULL,
  PRIMARY KEY (xt, chain)
);

-- Returns the results of an xT in one instance as a JSON array; null unless every leg has them.
CREATE FUNCTION results_of(of_xt bigint, in_slot bigint, in_sequence bigint) RETURNS text
LANGUAGE sql STABLE RETURN (
  SELECT '[' || string_agg(result, ',' ORDER BY chain) || ']' FROM leg_result
  WHERE xt = of_xt AND slot = in_slot AND sequence = in_sequence
  HAVING count(*) = (SELECT cardinality(chains) FROM xt WHERE seq = of_xt));

-- Each OP rollup has a row: the highest accepted block that it has finalized, and its rewinds.
CREATE TABLE rollup_finality (chain bigint PRIMARY KEY, finalized bigint NOT NULL, rewinds bigint NOT NULL);

-- The pairs of rollups that run no xT in the last slot of the log. The lower chain id comes first.
CREATE TABLE suspended_pair (first bigint NOT NULL, second bigint NOT NULL, PRIMARY KEY (first, second));

-- The queue's order, for each chain: the xTs in QUEUED that are not held back and have no offer.
CREATE TABLE candidate (
  chain bigint NOT NULL,
  covered boolean NOT NULL,
  rank bigint NOT NULL,
  xt bigint NOT NULL,
  caller text NOT NULL,
  -- Whether the caller is an IP address. CallerName.parse reads the text in the same way.
  anonymous boolean GENERATED ALWAYS AS (caller NOT LIKE 'key %' AND caller NOT LIKE 'service %') STORED,
  PRIMARY KEY (chain, covered, rank, xt)
);

CREATE INDEX candidate_by_kind ON candidate (chain, covered, anonymous, rank, xt);

-- Counts each signer's xTs in QUEUED or CANCELLING.
CREATE TABLE signer (signer bytea PRIMARY KEY, waiting integer NOT NULL);

-- Each transaction of an xT that has not failed has a row here, so a nonce belongs to one xT.
CREATE TABLE xt_nonce (
  chain bigint NOT NULL,
  signer bytea NOT NULL,
  nonce bigint NOT NULL,
  xt bigint NOT NULL,
  -- In wei: the tip and fee cap per gas, and the transaction's maximum gas cost.
  tip numeric NOT NULL,
  fee_cap numeric NOT NULL,
  gas_cost numeric NOT NULL,
  PRIMARY KEY (chain, signer, nonce)
);

CREATE INDEX xt_nonce_of_xt ON xt_nonce (xt);

-- For lists by chain and by signer.
CREATE TABLE xt_chain (
  chain bigint NOT NULL,
  xt bigint NOT NULL,
  -- The addresses of the network's other contracts are derived from the mailbox's.
  mailbox bytea NOT NULL,
  PRIMARY KEY (chain, xt)
);

CREATE TABLE xt_signer (
  signer bytea NOT NULL,
  xt bigint NOT NULL,
  PRIMARY KEY (signer, xt)
);

-- The accounts in the runs of leg_result. They are secret until the xT commits.
CREATE TABLE xt_account (
  xt bigint NOT NULL,
  chain bigint NOT NULL,
  account bytea NOT NULL,
  -- USER for the user of an order, or CALLED.
  role text NOT NULL,
  PRIMARY KEY (xt, chain, account, role)
);

CREATE INDEX xt_account_by_account ON xt_account (account, xt);

-- The transactions of an xT, without their arguments and signatures.
CREATE TABLE xt_transaction (
  xt bigint NOT NULL,
  chain bigint NOT NULL,
  -- The transaction's zero-based position in the leg.
  index integer NOT NULL,
  hash bytea NOT NULL,
  sender bytea NOT NULL,
  -- A transaction that creates a contract has neither a recipient nor a selector.
  recipient bytea,
  selector bytea,
  value numeric NOT NULL,
  PRIMARY KEY (xt, chain, index)
);

CREATE INDEX xt_transaction_by_hash ON xt_transaction (hash);

-- A signer's reputation per set of rollups, net of the amounts staked on its xTs.
CREATE TABLE reputation (
  signer bytea NOT NULL,
  chains bigint[] NOT NULL,
  gas bigint NOT NULL,
  updated_at timestamptz NOT NULL,
  PRIMARY KEY (signer, chains)
);

CREATE INDEX reputation_updated ON reputation (updated_at);

CREATE TABLE event (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  xt bigint NOT NULL,
  at timestamptz NOT NULL,
  name text NOT NULL,
  status text NOT NULL,
  attempts integer,
  slot bigint,
  sequence bigint,
  superblock bigint,
  l1_transaction bytea,
  reason text,
  -- Only the event COMMITTED and the xT's last event CORRECTED have results.
  results text
);

CREATE INDEX event_of_xt ON event (xt, id);
-- Finds the xTs of one bundle.
CREATE INDEX event_bundle ON event (slot, sequence) WHERE name = 'STARTED';

-- Superblocks and their L1 status. Either may be read from Kafka first.
CREATE TABLE superblock (
  hash bytea PRIMARY KEY,
  number bigint NOT NULL,
  built boolean NOT NULL,
  seen_at timestamptz NOT NULL,
  -- The last SuperblockStatus as a wire message.
  on_l1 bytea
);

CREATE INDEX superblock_built ON superblock (number) WHERE built;

CREATE FUNCTION notify_news() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_notify(TG_TABLE_SCHEMA || '_news', coalesce(TG_ARGV[0], ''));
  RETURN NULL;
END
$$;

CREATE TRIGGER notify_new_event AFTER INSERT ON event FOR EACH STATEMENT EXECUTE FUNCTION notify_news();

-- These triggers notify the leader of new work, by the names of StoredWork. A transaction sends each name once.
CREATE TRIGGER notify_candidate AFTER INSERT ON candidate FOR EACH ROW EXECUTE FUNCTION notify_news('CANDIDATE');
CREATE TRIGGER notify_cancelled AFTER UPDATE OF cancelled ON xt FOR EACH ROW EXECUTE FUNCTION notify_news('CANCELLED');
CREATE TRIGGER notify_held_back AFTER INSERT OR UPDATE ON xt FOR EACH ROW
  WHEN (NEW.covered IS NULL AND NEW.status = 'QUEUED' AND NEW.offered_slot IS NULL)
  EXECUTE FUNCTION notify_news('HELD_BACK');
