-- A wallet's transaction, with its newest xT. The row exists before the wallet gets its answer.
CREATE TABLE wallet_transaction (
  hash        bytea PRIMARY KEY,
  chain       bigint NOT NULL,
  account     bytea NOT NULL,
  nonce       bigint NOT NULL,
  raw         bytea NOT NULL,              -- emptied when it ends
  caller      text NOT NULL,               -- the API key or IP address that sent it; emptied when it ends
  status      text NOT NULL CHECK (status IN ('WAITING', 'RELAYING', 'COMMITTED', 'ENDED')),
  received_at timestamptz NOT NULL,
  check_at    timestamptz NOT NULL,
  tried_at    timestamptz,                 -- its first try to cross
  aborts      integer NOT NULL DEFAULT 0,
  reason      text,
  revert_data bytea,
  sender      bytea,                       -- the relayer's key that signed the xT
  xt          bytea,
  binding     bytea,
  deadline    timestamptz,
  signed_xt   text                         -- the body that submits the xT
);

CREATE UNIQUE INDEX one_guest_for_each_key ON wallet_transaction (sender) WHERE status = 'RELAYING';
CREATE INDEX held_transactions ON wallet_transaction (check_at) WHERE status <> 'ENDED';
CREATE INDEX transactions_by_nonce ON wallet_transaction (chain, account, nonce);

-- The most that a guest's xT can cost the relayer on one rollup. The row exists before that xT is signed.
CREATE TABLE sponsored_cost (
  chain    bigint NOT NULL,
  -- Two processes that have seen the same costs pick the same number, so only one of them can add its own.
  number   bigint NOT NULL,
  wei      numeric(78) NOT NULL,
  spent_at timestamptz NOT NULL,
  PRIMARY KEY (chain, number)
);
