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
--!   jobs        per job: its id, its run record, 1 if its output may expire or else nil, and its values or their
--!               sizes. A plain job has only its id and its run record, and the client reads its values
--!   version     changes whenever a value of a finished job may have changed without its run record
--! flags: no-writes

local hot_values = require('archive/hot_values')
local values_version = require('archive/values_version')

local RUNS_PER_READ = 25 -- few, because one large job can fill the reply

local has_expiring_outputs = redis.call('EXISTS', Key.output_expiry, Key.parents) > 0

-- The expired output of a parent leaves `Key.output_expiry` until its children have finished.
local function may_output_expire(id)
  return redis.call('ZSCORE', Key.output_expiry, id) ~= false or redis.call('HEXISTS', Key.parents, id) == 1
end

local jobs, read_count, bytes = {}, 0, 0
local bytes_min, bytes_limit, is_skipping = tonumber(job_bytes_min), tonumber(bytes_max), skips_large == Flag.ON

local function add_job(id, run)
  local is_expiring = has_expiring_outputs and may_output_expire(id)
  local plain_bytes = not is_skipping and not is_expiring and hot_values.size_if_plain(id)
  if plain_bytes then
    bytes = bytes + plain_bytes
    if plain_bytes >= bytes_min then jobs[#jobs + 1] = { id, run } end
    return
  end
  local job = hot_values.read(id, run, is_skipping)
  if not job then return end
  bytes = bytes + job.head_bytes + job.bytes
  if job.bytes >= bytes_min then jobs[#jobs + 1] = { id, run, is_expiring, job.values } end
end

while args_read + read_count < #ARGV and bytes < bytes_limit do
  local first = args_read + read_count + 1
  local last = math.min(first + RUNS_PER_READ - 1, #ARGV)
  for _, run in ipairs(redis.call('HMGET', Key.runs, unpack(ARGV, first, last))) do
    read_count = read_count + 1
    if run and ArchivePointer.is_absent(run) then add_job(ARGV[args_read + read_count], run) end
    if bytes >= bytes_limit then break end
  end
end
return { read_count, jobs, values_version.read() }
