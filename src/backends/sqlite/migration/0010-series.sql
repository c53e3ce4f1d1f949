-- Adds the time series behind the charts of the dashboard.
-- schema.sql describes the columns under their current names. `ns` is now `namespace_id`, and `lane` is now `queue`.
CREATE TABLE holdfast_series (
  ns INTEGER NOT NULL,
  every_ms INTEGER NOT NULL,
  at INTEGER NOT NULL,
  lane TEXT NOT NULL,
  type TEXT NOT NULL,
  numbers TEXT NOT NULL,
  PRIMARY KEY (ns, every_ms, at, lane, type)
) STRICT, WITHOUT ROWID;
