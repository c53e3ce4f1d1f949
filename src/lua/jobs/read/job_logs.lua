--! keys: logs
--! args: ...
--! flags: no-writes
--! returns: per id, its stored log or nil
-- Reads the logs of jobs.
--@include lib/batch
return read('HMGET', logs, ARGV)
