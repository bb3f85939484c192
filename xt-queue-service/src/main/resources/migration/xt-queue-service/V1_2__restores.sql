ALTER TABLE queue
  -- Identifies the server, its timeline and this table. A restore changes at least one of them.
  ADD COLUMN lineage text DEFAULT NULL,
  -- The highest seq of an xT from before a restore, until the leader has cancelled those that wait.
  ADD COLUMN restored_up_to bigint DEFAULT NULL;
