-- Completes jobs that are retained: their records and outputs stay readable for some time. The client sends these acks
-- in groups that have the same retention.
--
-- A parent is a job that other jobs, its children, depend on. Only the script can tell which jobs are parents, so in a
-- queue with dependencies, completions without retention also come here.

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local free_keys = require('deduplication/free_keys')
local lease_token = require('jobs/lease/lease_token')
local completion_hook = Variant.DEPENDENCIES and require('dependencies/completion_hook')
local feed_finishes = Variant.DEPENDENCIES and require('streams/feed_finishes')

-- Reads the group that follows position `offset`. Its arguments are:
-- - retention_ms: how long to retain the jobs. Empty means forever.
-- - output_retention_ms: how long to retain their outputs. Empty means as long as the job.
-- - count, and then per job: id, token, duration and output. The output is empty if there is none.
local function read_retained_group(offset)
  local retention_ms, output_retention_ms, count = unpack(ARGV, offset + 1, offset + ArgCount.GROUP_HEADER)
  local first_arg = offset + ArgCount.GROUP_HEADER + 1
  local group = {
    ids = {},
    first_arg = first_arg,
    is_retained = retention_ms ~= Retention.NONE,
    is_output_retained = output_retention_ms ~= Retention.NONE,
    expires_at = retention_ms ~= Retention.FOREVER and Format.integer(clock.now + retention_ms),
    output_expires_at = output_retention_ms ~= '' and Format.integer(clock.now + output_retention_ms),
  }
  for index = 1, tonumber(count) do
    group.ids[index] = ARGV[first_arg + (index - 1) * ArgCount.RETAINED_ACK]
  end
  return group
end

-- Collects the writes that store one job as completed.
local function add_completed(writes, group, id, run_record, duration, output)
  local flags = string.byte(run_record) == RunRecord.CANCELLING_BYTE and FinishFlag.CANCEL_REQUESTED or ''
  if output == Encoding.UNDEFINED and not group.output_expires_at then
    -- An undefined output is stored as a flag, which saves a hash field.
    flags = flags .. FinishFlag.OUTPUT_UNDEFINED
  elseif output ~= '' then
    bulk.add_pair(writes.outputs, id, output)
    if group.output_expires_at then bulk.add_pair(writes.output_expiry, group.output_expires_at, id) end
  end
  writes.count = writes.count + 1
  Pairs.set(writes.runs, writes.count, id, RunningRecord.completed(run_record, clock.now_text, flags, duration))
  Pairs.set(writes.completed, writes.count, RunningRecord.sequence(run_record), id)
  if group.expires_at then Pairs.set(writes.job_expiry, writes.count, group.expires_at, id) end
end

-- Applies one group. Appends an `AckCode` per job to `codes`, and the completed jobs to `queue.completed_ids`.
local function apply(queue, offset, codes)
  local group = read_retained_group(offset)
  local parent_records, completed_runs = nil, nil
  if Variant.DEPENDENCIES then
    -- A parent and its output are stored until its children have finished, even if its retention is 0.
    if not group.is_retained then group.expires_at = false end
    parent_records, completed_runs = completion_hook.read_parent_records(group.ids), {}
  end
  -- Each list has the argument pairs of one HSET or ZADD to the key of the same name. `count` is the number of jobs.
  local writes = { count = 0, runs = {}, outputs = {}, completed = {}, job_expiry = {}, output_expiry = {} }
  local completed_ids, next_arg = {}, group.first_arg
  for _, run_record in ipairs(bulk.read('HMGET', Key.runs, group.ids)) do
    local id, token, duration, output = unpack(ARGV, next_arg, next_arg + ArgCount.RETAINED_ACK - 1)
    next_arg = next_arg + ArgCount.RETAINED_ACK
    if run_record and lease_token.holds_lease(run_record, token) and RunningRecord.is_valid(run_record) then
      codes[#codes + 1] = AckCode.APPLIED
      completed_ids[#completed_ids + 1] = id
      queue.completed_ids[#queue.completed_ids + 1] = id
      if Variant.DEPENDENCIES then
        completed_runs[#completed_ids] = run_record
        local has_children = parent_records[id] and ParentRecord.has_children(parent_records[id])
        if not (has_children or group.is_output_retained) then output = '' end
        if has_children or group.is_retained then add_completed(writes, group, id, run_record, duration, output) end
      else
        add_completed(writes, group, id, run_record, duration, output)
      end
    else
      codes[#codes + 1] = require('jobs/ack/ack').unapplied_result(queue, id, run_record, token, 'complete')
    end
  end

  bulk.write('HSET', Key.runs, writes.runs)
  bulk.write('HSET', Key.outputs, writes.outputs)
  bulk.write('ZADD', Key.completed, writes.completed)
  bulk.write('ZADD', Key.job_expiry, writes.job_expiry)
  bulk.write('ZADD', Key.output_expiry, writes.output_expiry)
  free_keys.free(queue, completed_ids)
  if Variant.DEPENDENCIES then
    feed_finishes.record_completed(completed_ids, completed_runs) -- for the job event feed
    completion_hook.after_jobs_completed(queue, completed_ids, parent_records, group.is_retained)
  end
end

return { apply = apply }
