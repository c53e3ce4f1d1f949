-- The waiting list of each row of `named_limit` (see shared/limit-entries.ts).
CREATE TABLE holdfast_limit_waiter (
  namespace_id INTEGER NOT NULL,
  id TEXT NOT NULL,
  entry TEXT NOT NULL,
  PRIMARY KEY (namespace_id, id, entry)
) STRICT, WITHOUT ROWID;
