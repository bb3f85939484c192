-- An order that has passed a simulation, with its newest xT. The row exists before that xT leaves the process.
CREATE TABLE relayed_order (
  id          bytea PRIMARY KEY,
  chain       bigint NOT NULL,
  account     bytea NOT NULL,        -- the user
  nonce       numeric(78) NOT NULL,  -- the Permit2 nonce
  request     text NOT NULL,         -- the order as JSON
  status      text NOT NULL CHECK (status IN ('RELAYING', 'WAITING', 'COMMITTED', 'REFUSED')),
  sender      bytea NOT NULL,        -- the relayer's key that signed the xT
  xt          bytea NOT NULL,
  signed_xt   text NOT NULL,         -- the body that submits the xT
  aborts      integer NOT NULL,      -- how many of the order's xTs have aborted
  received_at timestamptz NOT NULL,
  changed_at  timestamptz NOT NULL,
  caller      text NOT NULL,         -- the API key or IP address that posted it; emptied when the order ends
  names_user  boolean NOT NULL       -- whether the user's reputation and penalties apply to the xT
);

-- A failed xT leaves its nonces unused, so a second xT of the same key would wait behind a gap.
CREATE UNIQUE INDEX one_xt_for_each_key ON relayed_order (sender) WHERE status = 'RELAYING';
CREATE UNIQUE INDEX one_order_for_each_nonce ON relayed_order (chain, account, nonce) WHERE status <> 'REFUSED';
CREATE INDEX orders_by_status ON relayed_order (status, changed_at);
CREATE INDEX orders_by_nonce ON relayed_order (chain, account, nonce);
