-- An order's summary is the fixed part of its ABI encoding: the first 16 words, as in an Open event.
ALTER TABLE relay ADD COLUMN summary bytea;

ALTER TABLE onchain_order
  ADD COLUMN summary         bytea,
  ADD COLUMN found_at        timestamptz,
  ADD COLUMN refund_problem  text,         -- why the relayer cannot refund it
  ADD COLUMN closing_tx      bytea,        -- its refund, or its fill by somebody else
  ADD COLUMN refunded        numeric(78),  -- what its refund has paid the user
  ADD COLUMN refund_fee_paid numeric(78);

-- The relay of a fill gives up at once, which tells it from that of a signed order.
CREATE INDEX signed_orders_by_user ON relay (account, received_at, id)
  WHERE kind = 'ORDER' AND give_up_at <> received_at;
CREATE INDEX onchain_orders_by_user ON onchain_order (account, coalesce(found_at, fill_deadline), id);
CREATE INDEX open_orders ON onchain_order (chain) WHERE stage NOT IN ('FILLED', 'REFUNDED');
CREATE INDEX refunded_orders ON onchain_order (chain, refunded_by) WHERE stage = 'REFUNDED';

-- A transaction that refunds an order. The row exists before it is sent, and has all that is needed to sign it again.
CREATE TABLE refund (
  chain      bigint NOT NULL,
  sender     bytea NOT NULL,
  nonce      bigint NOT NULL,
  number     integer NOT NULL,      -- tells the transactions with one nonce apart
  order_id   bytea NOT NULL,
  contract   bytea NOT NULL,
  account    bytea NOT NULL,        -- the order's user
  gas        bigint NOT NULL,
  base_fee   numeric NOT NULL,
  tip        numeric NOT NULL,
  l1_fee     numeric NOT NULL,
  fee        numeric NOT NULL,      -- what the order's refund fee is worth, in wei
  pool       text NOT NULL,         -- the budget that it counts against
  changed_at timestamptz NOT NULL,  -- when it was sent, or later settled
  settled_in bigint,                -- a block by which its nonce was used; NULL while it is pending
  unpaid     numeric NOT NULL,      -- the wei that it has cost beyond its fee
  reverted   boolean NOT NULL,
  PRIMARY KEY (chain, sender, nonce, number)
);
