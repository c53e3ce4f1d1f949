--! keys: meta defs fifo ready wake?
--! args: id definition
--! returns: q (queued), plus n for the queue's first job and w if no other job was runnable; e if the id exists; or
--!   empty if nothing was done and job_enqueue must be used
-- Enqueues one plain job. This is the most frequent call, and takes half the work of job_enqueue. If the wake key is
-- given, it also wakes a worker.
--@include jobs/enqueue/wake_worker
local time = redis.call('TIME')
local now_text = string.format('%013.0f', math.floor(time[1] * 1000 + time[2] / 1000))
local last_entry = redis.call('LINDEX', fifo, -1)
-- `fifo` is sorted by time, so the job cannot be appended if the server's clock went backwards.
if last_entry and now_text < string.sub(last_entry, 1, 13) then return '' end
if redis.call('HEXISTS', defs, id) == 1 then return 'e' end
local sequence = redis.call('HINCRBY', meta, 'sequence', 1)
local sequence_text = string.format('%014.0f', sequence)
-- A longer sequence carries flags (see lib/sequence_flags.lua) that only job_enqueue handles.
if sequence < 1 or #sequence_text ~= 14 then
  redis.call('HINCRBY', meta, 'sequence', -1)
  return ''
end
-- The header (see lib/job_record.lua) has priority 0, and an empty deadline and run time.
redis.call('HSET', defs, id, now_text .. ' ' .. sequence_text .. ' 0  \n' .. definition)
local fifo_length = redis.pcall('RPUSH', fifo, now_text .. sequence_text .. id)
if type(fifo_length) == 'table' then
  -- RPUSH was denied. Undo the write, because a definition without a queue entry would look like a stored job.
  redis.call('HDEL', defs, id)
  return fifo_length
end
local flags = sequence == 1 and 'qn' or 'q'
if fifo_length > 1 or redis.call('EXISTS', ready) == 1 then return flags end
if wake then wake_one(1) end
return flags .. 'w'
