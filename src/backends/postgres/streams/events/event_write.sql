-- Publishes inside the application's transaction without locking the stream. event_place assigns the offsets later.
--! args: stream text
--! rows: hash bigint, type text, key text, payload value, trace text
SELECT holdfast.event_write($1, $2::text, $3::bigint[], $4::text[], $5::text[], $6::text[], $7::text[]) AS placed
