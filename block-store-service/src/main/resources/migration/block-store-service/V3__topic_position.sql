-- An older replica must not move the position while it is copied.
LOCK TABLE store;

CREATE TABLE topic_position (reader text PRIMARY KEY, epoch bigint NOT NULL, position jsonb NOT NULL);
INSERT INTO topic_position
SELECT 'blocks', epoch, jsonb_build_object(
         'next', next_slot_offset, 'term', term, 'leader', leader, 'l1_block', l1_block,
         'offsets', (SELECT coalesce(jsonb_object_agg(p, o), '{}') FROM unnest(partitions, next_offsets) AS u(p, o)))
FROM store;

ALTER TABLE store
  DROP epoch, DROP next_slot_offset, DROP term, DROP leader, DROP l1_block, DROP partitions, DROP next_offsets;
