-- Estimates from a sample how large the values of a queue's finished jobs are.
--
--! keys: meta definitions runs outputs progress logs failures history steps completed cancelled dlq archive
--! args:
--!   job_bytes_min  a smaller job counts as empty, because it would not be archived
--! returns:
--!   archive_bytes  the size of the queue's archive
--!   bucket_count   the number of its buckets
--!   sets           for completed, cancelled and dead jobs: their number, and their average size outside the archive
--! flags: no-writes

local clock = require('lib/clock')
local hot_values = require('archive/hot_values')

local SAMPLE_JOBS = 8
local SAMPLE_BYTES = 256 * 1024
local GOLDEN_RATIO = 0.6180339887 -- its multiples spread evenly, and match no repeating pattern of job types

local archive_bytes = tonumber(redis.call('HGET', Key.meta, Meta.ARCHIVE_BYTES) or 0)

local function measure(set)
  local count, sampled, bytes = redis.call('ZCARD', set), 0, 0
  while sampled < math.min(count, SAMPLE_JOBS) and bytes < SAMPLE_BYTES do
    sampled = sampled + 1
    local position = (clock.now_us % 1000 + sampled) * GOLDEN_RATIO % 1
    -- Once a queue has an archive, only its newest jobs are outside it.
    local rank = archive_bytes > 0 and -sampled or math.floor(position * count)
    local id = redis.call('ZRANGE', set, rank, rank)[1]
    local run = redis.call('HGET', Key.runs, id)
    local job = run and ArchivePointer.is_absent(run) and hot_values.read(id, run)
    if job and job.bytes >= tonumber(job_bytes_min) then bytes = bytes + job.bytes end
  end
  return { count, math.floor(bytes / math.max(1, sampled)) }
end

local sets = { measure(Key.completed), measure(Key.cancelled), measure(Key.dlq) }
return { archive_bytes, redis.call('ZCARD', Key.archive), sets }
