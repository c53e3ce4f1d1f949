-- Reads the values of finished jobs that are not archived yet, until the reply is full.
--
--! keys: meta definitions runs outputs progress logs failures history steps output_expiry parents
--! args:
--!   job_bytes_min  a job with smaller values is skipped
--!   bytes_max      the size at which the reply is full
--!   skips_large    a `Flag`: whether to skip a job with a large input or output
--! args per job:
--!   id
--! returns:
--!   read_count  how many of the ids were read or skipped
--!   jobs        per job: its id, its run record, 1 if its output may expire or else nil, and its values or their sizes
--!   swap_count  the queue's `Meta.SWAP_COUNT`, or empty
--! flags: no-writes

local hot_values = require('archive/hot_values')

local has_expiring_outputs = redis.call('EXISTS', Key.output_expiry, Key.parents) > 0

-- The expired output of a parent leaves `Key.output_expiry` until its children have finished.
local function may_output_expire(id)
  return redis.call('ZSCORE', Key.output_expiry, id) ~= false or redis.call('HEXISTS', Key.parents, id) == 1
end

local jobs, read_count, bytes = {}, 0, 0
while args_read + read_count < #ARGV and bytes < tonumber(bytes_max) do
  read_count = read_count + 1
  local job = hot_values.read(ARGV[args_read + read_count], skips_large == Flag.ON)
  if job then bytes = bytes + job.head_bytes + job.bytes end
  if job and job.bytes >= tonumber(job_bytes_min) then
    jobs[#jobs + 1] = { job.id, job.run, has_expiring_outputs and may_output_expire(job.id), job.values }
  end
end
return { read_count, jobs, redis.call('HGET', Key.meta, Meta.SWAP_COUNT) or '' }
