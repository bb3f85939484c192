-- The version of Orders that runs an order. It is NULL in the rows of releases that knew only version 1.
ALTER TABLE relay ADD COLUMN spender bytea;

-- An order that its user has opened on chain. Its xTs are in the row of relay that has the same id.
CREATE TABLE onchain_order (
  id            bytea PRIMARY KEY,
  chain         bigint NOT NULL,
  contract      bytea NOT NULL,        -- the version of Orders that holds its input
  account       bytea NOT NULL,        -- the user
  fill_deadline timestamptz NOT NULL,
  token         bytea NOT NULL,
  refund_fee    numeric(29) NOT NULL,
  own           boolean NOT NULL,      -- whether it names this relayer
  stage         text NOT NULL CHECK (stage IN ('FILLING', 'REFUNDING', 'FILLED', 'REFUNDED', 'ABANDONED')),
  due_at        timestamptz,           -- when to look at it next; NULL if never
  attempts      integer NOT NULL,      -- the attempts to fill it, or later its refunds that have reverted
  refund_tx     bytea,                 -- the refund that may still be mined
  opening_tx    bytea NOT NULL,
  opened_in     bigint NOT NULL,       -- the number of its opening block
  event         bytea NOT NULL,        -- the data of its Open event; empty unless FILLING
  reason        text,                  -- why the last attempt to fill it failed
  revert_data   bytea,
  changed_at    timestamptz NOT NULL,
  refunded_by   bigint                 -- the number of a block by which it was refunded
);

CREATE INDEX due_orders ON onchain_order (chain, due_at) WHERE due_at IS NOT NULL;
CREATE INDEX closed_orders_by_age ON onchain_order (changed_at) WHERE due_at IS NULL;

-- The blocks up to which a rollup's Open events are stored: the latest one, and some before it in case of a reorg.
CREATE TABLE scanned_block (
  chain  bigint NOT NULL,
  number bigint NOT NULL,
  hash   bytea NOT NULL,
  PRIMARY KEY (chain, number)
);
