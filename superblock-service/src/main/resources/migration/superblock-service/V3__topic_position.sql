-- Every transaction that writes locks this row first. The position lies in front of the start of a slot.
CREATE TABLE topic_position (reader text PRIMARY KEY, epoch bigint NOT NULL, position jsonb NOT NULL);
INSERT INTO topic_position
SELECT 'slots', epoch, jsonb_build_object(
         'next', next_offset, 'term', term, 'leader', leader, 'l1_block', l1_block, 'offsets', '{}'::jsonb)
FROM writer, slot_place;
DROP TABLE writer;
DROP TABLE slot_place;

-- No query uses it.
DROP INDEX superblock_xt_id;
