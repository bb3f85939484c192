-- Finds the xTs that ran in one bundle.
CREATE INDEX event_bundle ON event (slot, sequence) WHERE name = 'STARTED';
