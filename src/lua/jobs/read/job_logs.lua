-- Reads the logs of jobs.
--
--! keys: logs
--! args per job:
--!   id
--! returns: per job, its `Log` or nil
--! flags: no-writes
--@include lib/batch

return batch_read('HMGET', Key.logs, ARGV)
