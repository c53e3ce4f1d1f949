-- Estimates from a sample how large the values of a queue's finished jobs are.
--
--! keys: meta definitions runs outputs progress logs failures history steps completed cancelled dlq archive
--! args:
--!   job_bytes_min  a smaller job counts as empty, because it would not be archived
--!   recent_bytes   a set's recent jobs are its newest ones, up to this size
--!   recent_jobs    and up to this number
--! returns:
--!   archive_bytes  the size of the queue's archive
--!   bucket_count   the number of its buckets
--!   sets           for completed, cancelled and dead jobs: their number, their average size before archiving, and the
--!                  size of the recent ones that are outside the archive
--! flags: no-writes

local clock = require('lib/clock')
local hot_values = require('archive/hot_values')

local SAMPLE_JOBS = 8
local SAMPLE_BYTES = 256 * 1024
local GOLDEN_RATIO = 0.6180339887 -- its multiples spread evenly, and match no repeating pattern of job types

local archive_bytes = tonumber(redis.call('HGET', Key.meta, Meta.ARCHIVE_BYTES) or 0)

--- Returns the average size of a sample of the newest `reach` jobs. An archived job counts as empty.
local function average_bytes(set, reach)
  local sampled, bytes = 0, 0
  while sampled < math.min(reach, SAMPLE_JOBS) and bytes < SAMPLE_BYTES do
    sampled = sampled + 1
    local position = (clock.now_us % 1000 + sampled) * GOLDEN_RATIO % 1
    local rank = reach <= SAMPLE_JOBS and -sampled or -1 - math.floor(position * reach)
    local id = redis.call('ZRANGE', set, rank, rank)[1]
    local run = redis.call('HGET', Key.runs, id)
    local job = run and ArchivePointer.is_absent(run) and hot_values.read(id, run)
    if job and job.bytes >= tonumber(job_bytes_min) then bytes = bytes + job.bytes end
  end
  return math.floor(bytes / math.max(1, sampled))
end

local function measure(set)
  local count = redis.call('ZCARD', set)
  if archive_bytes == 0 then
    local job_bytes = average_bytes(set, count)
    return { count, job_bytes, count * job_bytes }
  end
  -- Once a queue has an archive, only its newest jobs are certain to be outside it.
  local newest_bytes = average_bytes(set, math.min(count, SAMPLE_JOBS))
  local reach = math.min(count, tonumber(recent_jobs), math.ceil(tonumber(recent_bytes) / math.max(1, newest_bytes)))
  local spread_bytes = reach > SAMPLE_JOBS and average_bytes(set, reach) or newest_bytes
  -- A few small jobs at the end must not hide the large ones before them.
  return { count, math.max(newest_bytes, spread_bytes), reach * spread_bytes }
end

local sets = { measure(Key.completed), measure(Key.cancelled), measure(Key.dlq) }
return { archive_bytes, redis.call('ZCARD', Key.archive), sets }
