-- The API finds a superblock by the L1 transaction that publishes it.
CREATE INDEX superblock_l1_transaction ON superblock (l1_transaction);
