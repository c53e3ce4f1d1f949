-- Publishes inside the application's transaction without locking the stream. event_place assigns the offsets later.
--! args: stream text
--! rows: hash bigint, type text, key text, payload value, trace text
SELECT holdfast.event_write(:ns, :stream, :hash, :type, :key, :payload, :trace) AS placed
