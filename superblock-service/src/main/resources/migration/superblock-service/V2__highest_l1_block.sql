-- The highest L1 block that was seen. A node whose head is lower is behind, also after a restart.
ALTER TABLE settlement ADD COLUMN seen bigint NOT NULL DEFAULT 0;
