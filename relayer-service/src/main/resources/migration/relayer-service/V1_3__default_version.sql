-- The version of Orders for orders that name no spender. The relayer writes the only row once.
CREATE TABLE default_version (
  only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row),
  version  integer NOT NULL
);
