-- Sequencers pass xTs on by REST, so their users hear a refusal at once.
DROP INDEX refusal_at;
DROP TABLE refusal;

ALTER TABLE xt
  -- The publisher tells offers apart by all starts of an xT, also those of earlier submissions.
  ADD earlier_attempts integer NOT NULL DEFAULT 0,
  ADD offered_at timestamptz NOT NULL DEFAULT '-infinity',
  -- This rollup found a nonce too high at the last attempt.
  ADD nonce_gap_on bigint;

-- Each transaction of an xT has a row here.
CREATE TABLE xt_nonce (
  chain bigint NOT NULL,
  signer bytea NOT NULL,
  nonce bigint NOT NULL,
  xt bigint NOT NULL REFERENCES xt ON DELETE CASCADE,
  PRIMARY KEY (chain, signer, nonce, xt)
);

CREATE INDEX xt_nonce_of_xt ON xt_nonce (xt);
