-- An older replica must not move the position while it is copied.
LOCK TABLE queue, fold;

CREATE TABLE topic_position (reader text PRIMARY KEY, epoch bigint NOT NULL, position jsonb NOT NULL);
INSERT INTO topic_position
SELECT 'queue', epoch, jsonb_build_object(
         'next', next_slot_offset, 'term', term, 'leader', leader, 'l1_block', l1_block,
         'offsets', (SELECT coalesce(jsonb_object_agg(p, o), '{}') FROM unnest(partitions, next_offsets) AS u(p, o)))
FROM fold;

-- These columns hold the last slot of the log and the rollups that take part in it.
ALTER TABLE queue ADD slot bigint NOT NULL DEFAULT 0, ADD chains bigint[] NOT NULL DEFAULT '{}';
UPDATE queue SET slot = fold.slot, chains = fold.chains FROM fold;
DROP TABLE fold;

-- Counts each signer's xTs in QUEUED or WITHDRAWING.
CREATE TABLE signer (signer bytea PRIMARY KEY, waiting integer NOT NULL);
INSERT INTO signer SELECT signer, count(*) FROM waiting_signer GROUP BY signer;
DROP TABLE waiting_signer;

-- A foreign key locks the xT's row for each insert. Pruning deletes these rows together with their xT.
ALTER TABLE event DROP CONSTRAINT event_xt_fkey;
ALTER TABLE xt_nonce DROP CONSTRAINT xt_nonce_xt_fkey;
