CREATE TABLE sample (id bytea, chains bigint[], signers bytea[], slot bigint, at timestamptz, on_l1 bytea, l1_hash bytea);
CREATE TABLE topic_position (reader text PRIMARY KEY, epoch bigint NOT NULL, position jsonb NOT NULL);
