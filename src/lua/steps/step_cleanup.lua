-- Deletes the checkpoints (stored step results), signals and live output of jobs that are gone. All are in the hash
-- `Key.steps`.
--
-- Data can exist without its job, for example after the job was deleted by hand. `Key.step_index` therefore
-- lists all data by the time at which `sweep` next checks that its job still exists.

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local output_headers = require('live-output/output_headers')
local write_output = require('live-output/write_output')
local checkpoint_headers = require('steps/checkpoint_headers')
local checkpoint_store = require('steps/checkpoint_store')
local sweep_limits = require('steps/sweep_limits')

-- Deletes a job's checkpoints and signals. Once the call may delete no more, it only marks them for `sweep`.
local function drop_checkpoints(id, header_text)
  local header = checkpoint_headers.parse(id, header_text)
  if sweep_limits.can_delete() then
    checkpoint_store.delete_checkpoints(header)
  elseif not header.is_deleted then
    redis.call('HSET', Key.steps, StepField.HEADER .. id, StepHeader.DELETED_PREFIX .. header_text)
    redis.call('ZADD', Key.step_index, 0, id) -- the score 0 is always due
  end
end

-- Deletes the checkpoints, signals and live output of these jobs.
local function drop(ids)
  local header_fields = {}
  for _, id in ipairs(ids) do
    bulk.add_pair(header_fields, StepField.HEADER .. id, output_headers.header_field(id))
  end
  local next_headers = bulk.each_pair(bulk.read('HMGET', Key.steps, header_fields))
  for _, id in ipairs(ids) do
    local checkpoint_header, output_header = next_headers()
    if checkpoint_header then drop_checkpoints(id, checkpoint_header) end
    if output_header then write_output.delete_output(output_headers.header_field(id), id, output_header) end
  end
end

-- Returns true if the job of a member of `Key.step_index` exists. Otherwise deletes its data, and returns false. A
-- member is either the field name of a live output header, or the id of a job with checkpoints or signals.
local function keep_or_delete(member)
  local output_job_id = StepFieldName.job_of_output_header(member)
  if output_job_id then
    -- The header of partly deleted output has been moved away from the usual field.
    local is_deleted = member ~= output_headers.header_field(output_job_id)
    if not is_deleted and redis.call('HEXISTS', Key.definitions, output_job_id) == 1 then return true end
    write_output.delete_output(member, output_job_id, redis.call('HGET', Key.steps, member))
  else
    local header = checkpoint_headers.read(member)
    if not header.is_deleted and redis.call('HEXISTS', Key.definitions, member) == 1 then return true end
    checkpoint_store.delete_checkpoints(header)
  end
  return false
end

-- Deletes the data of jobs that no longer exist. Returns whether there may be more to delete. After a page
-- without such data, the next page waits for the next round, so an idle round costs the same at any history.
local function sweep()
  local SCAN_MAX = 500
  local due_members = redis.call('ZRANGEBYSCORE', Key.step_index, '-inf', clock.now, 'LIMIT', 0, SCAN_MAX)
  local postponed = {}
  for _, member in ipairs(due_members) do
    if not sweep_limits.can_delete() then break end
    if keep_or_delete(member) then bulk.add_pair(postponed, sweep_limits.next_sweep_at, member) end
  end
  bulk.write('ZADD', Key.step_index, postponed)
  local has_deleted = #postponed < 2 * #due_members
  return not sweep_limits.can_delete() or (#due_members == SCAN_MAX and has_deleted)
end

return { drop = drop, sweep = sweep }
