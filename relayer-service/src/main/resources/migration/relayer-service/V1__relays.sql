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

-- A sponsored transaction with its latest xT, persisted before the wallet gets a response.
CREATE TABLE sponsored_transaction (
  hash        bytea PRIMARY KEY,
  chain       bigint NOT NULL,
  account     bytea NOT NULL,
  nonce       bigint NOT NULL,
  raw         bytea NOT NULL,              -- cleared when the transaction ends
  caller      text NOT NULL,               -- the API key or IP address that sent it; cleared when the transaction ends
  status      text NOT NULL CHECK (status IN ('WAITING', 'RELAYING', 'COMMITTED', 'ENDED')),
  received_at timestamptz NOT NULL,
  check_at    timestamptz NOT NULL,
  tried_at    timestamptz,                 -- the first attempt to wrap the transaction in an xT
  aborts      integer NOT NULL DEFAULT 0,
  reason      text,
  revert_data bytea,
  sender      bytea,                       -- the relayer's key that signed the xT
  xt          bytea,
  binding     bytea,
  deadline    timestamptz,
  signed_xt   text                         -- the body that submits the xT
);

CREATE UNIQUE INDEX one_sponsored_tx_for_each_key ON sponsored_transaction (sender) WHERE status = 'RELAYING';
CREATE INDEX held_transactions ON sponsored_transaction (check_at) WHERE status <> 'ENDED';
CREATE INDEX transactions_by_nonce ON sponsored_transaction (chain, account, nonce);

-- The most that a sponsored xT can cost the relayer on one rollup. The row exists before that xT is signed.
CREATE TABLE sponsored_cost (
  chain    bigint NOT NULL,
  -- An optimistic lock: two processes that read the same costs pick the same number, so one insert fails.
  number   bigint NOT NULL,
  wei      numeric(78) NOT NULL,
  spent_at timestamptz NOT NULL,
  PRIMARY KEY (chain, number)
);
