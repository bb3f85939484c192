-- An order or a sponsored transaction, with its latest xT. The row exists before that xT leaves the process.
CREATE TABLE relay (
  id          bytea PRIMARY KEY,     -- the order's id, or the transaction's hash
  kind        text NOT NULL CHECK (kind IN ('ORDER', 'SPONSORED')),
  chain       bigint NOT NULL,
  account     bytea NOT NULL,        -- the user
  nonce       numeric(78) NOT NULL,  -- an order's Permit2 nonce, or a transaction's nonce
  version     integer NOT NULL,      -- an optimistic lock against a process that is being replaced
  caller      text NOT NULL,         -- the API key or IP address that sent it
  status      text NOT NULL CHECK (status IN ('WAITING', 'RELAYING', 'WITHDRAWING', 'COMMITTED', 'ENDED')),
  open        boolean NOT NULL,      -- whether the relayer still has to follow it
  aborts      integer NOT NULL,
  cost        text NOT NULL,         -- a JSON object with the wei that is spent or at risk, by chain ID
  received_at timestamptz NOT NULL,
  give_up_at  timestamptz NOT NULL,
  retry_at    timestamptz,
  sender      bytea,                 -- the relayer's key that signed the xT
  xt          bytea,
  changed_at  timestamptz NOT NULL,
  request     bytea NOT NULL,        -- the order as JSON, or the raw transaction; empty unless open
  signed_xt   text NOT NULL,         -- what submits and cancels the xT; empty unless open
  reason      text,                  -- why a sponsored transaction's last attempt failed
  revert_data bytea
);

-- A failed xT leaves its nonces unused, so a second xT of the same key would wait behind a gap.
CREATE UNIQUE INDEX one_xt_for_each_key ON relay (sender) WHERE status IN ('RELAYING', 'WITHDRAWING');
CREATE UNIQUE INDEX one_order_for_each_nonce ON relay (chain, account, nonce) WHERE kind = 'ORDER' AND status <> 'ENDED';
CREATE INDEX relays_by_nonce ON relay (chain, account, kind, nonce);
CREATE INDEX open_relays ON relay (kind) WHERE open;
CREATE INDEX sponsored_by_age ON relay (changed_at) WHERE kind = 'SPONSORED';
