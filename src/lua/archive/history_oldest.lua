-- Reads a page of the jobs that expire first, and returns the completed jobs that a nearly full server may delete.
--
--! keys: definitions runs completed job_expiry output_expiry parents
--! args:
--!   offset        the rank in `Key.job_expiry` to start at
--!   limit         the most jobs to scan
--!   retention_ms  the default retention. A job with any other retention is skipped
--!   newest_count  this many jobs stay: those that were enqueued last, and those that finished last
--! returns:
--!   scanned  the number of jobs scanned, which is 0 at the end
--!   jobs     per job: its id, its expiry, its definition without the input, and 1 if it is a parent or else 0
--! flags: no-writes

local bulk = require('lib/bulk')
local clock = require('lib/clock')

local BYTES_MAX = 1024 * 1024

local newest_sequence = redis.call('ZRANGE', Key.completed, -newest_count, -newest_count, 'WITHSCORES')[2]
local last_expiry = Format.integer(clock.now + retention_ms)
local newest_expiry =
  redis.call('ZREVRANGEBYSCORE', Key.job_expiry, last_expiry, '-inf', 'WITHSCORES', 'LIMIT', newest_count - 1, 1)[2]
if not newest_sequence or not newest_expiry then return { 0, {} } end

local function may_delete(id, expiry)
  local sequence = redis.call('ZSCORE', Key.completed, id)
  return sequence
    and tonumber(sequence) < tonumber(newest_sequence)
    and tonumber(RunRecord.updated(redis.call('HGET', Key.runs, id) or '') or '') == expiry - retention_ms
    and not redis.call('ZSCORE', Key.output_expiry, id)
end

local jobs, scanned, bytes = {}, 0, 0
for id, expiry in bulk.each_pair(redis.call('ZRANGE', Key.job_expiry, offset, offset + limit - 1, 'WITHSCORES')) do
  if tonumber(expiry) >= tonumber(newest_expiry) or bytes > BYTES_MAX then break end
  local definition = may_delete(id, expiry) and redis.call('HGET', Key.definitions, id) or ''
  local head = Definition.without_payload(definition)
  if head then jobs[#jobs + 1] = { id, expiry, head, redis.call('HEXISTS', Key.parents, id) } end
  scanned, bytes = scanned + 1, bytes + #definition
end
return { scanned, jobs }
