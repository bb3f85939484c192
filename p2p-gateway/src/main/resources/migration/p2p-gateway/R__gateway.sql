-- The gateway can rebuild these tables from Kafka, so a change to this file starts them anew.
DROP TABLE IF EXISTS kafka_record, topic_position, kafka_place, settlement_place;

-- The records in preconf.commitment and preconf.txlist. A row is written before its record is published.
CREATE TABLE kafka_record (
    chain_id bigint      NOT NULL,
    id       bytea       NOT NULL,
    noted_at timestamptz NOT NULL,
    PRIMARY KEY (chain_id, id)
);
CREATE INDEX kafka_record_by_age ON kafka_record (noted_at);
COMMENT ON COLUMN kafka_record.id IS 'a list''s hash, or the hash of a SignedCommitment';

-- A reader's position is written after the effects of the records before it.
CREATE TABLE topic_position (reader text PRIMARY KEY, epoch bigint NOT NULL, position jsonb NOT NULL);
