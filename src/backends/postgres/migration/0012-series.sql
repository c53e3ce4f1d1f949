-- Adds the time series behind the charts of the dashboard.
-- schema.sql describes the columns under their current names.
CREATE TABLE holdfast.series (
  every_ms bigint NOT NULL,
  at bigint NOT NULL,
  ns integer NOT NULL, -- now `namespace_id`
  lane text COLLATE "C" NOT NULL, -- now `queue`
  type text COLLATE "C" NOT NULL,
  numbers bigint[] NOT NULL,
  PRIMARY KEY (ns, every_ms, at, lane, type)
) WITH (fillfactor = 50, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);
