-- Measures jobs and reads their scores, so that `holdfast move` can read a bounded page with plain commands.
--
--! keys: definitions runs outputs progress logs failures history steps scheduled retrying job_expiry output_expiry
--! args per job:
--!   id
--! returns: per job that was read, `<created> <bytes> <scheduled> <retrying> <job expiry> <output expiry>`, where a
--!   missing score is empty. The text is empty if the job does not exist
--! flags: no-writes

-- The assumed sizes of values that would be slow to measure.
local MAIN_PART_BYTES, LARGE_BYTES = 16 * 1024, 256 * 1024
local VALUE_HASHES = { Key.outputs, Key.progress, Key.logs, Key.failures, Key.history }
-- Redis serves no other client meanwhile, so the script stops after this much. The caller asks again for the rest.
local bytes_left = 4 * 1024 * 1024

local exists = {}
local function has(key)
  if exists[key] == nil then exists[key] = redis.call('EXISTS', key) == 1 end
  return exists[key]
end

local function value_of(hash, field)
  return has(hash) and redis.call('HGET', hash, field) or ''
end

local function score_of(set, member)
  return has(set) and redis.call('ZSCORE', set, member) or ''
end

local function describe(id, definition)
  local bytes = #definition
  for _, hash in ipairs(VALUE_HASHES) do
    bytes = bytes + #value_of(hash, id)
  end
  bytes_left = bytes_left - bytes
  local _, parts = ArchivePointer.fields(value_of(Key.runs, id))
  if parts then bytes = bytes + MAIN_PART_BYTES + (#parts - 1) * LARGE_BYTES end
  if value_of(Key.steps, StepField.HEADER .. id) ~= '' then bytes = bytes + LARGE_BYTES end
  local member = Delayed.member(Definition.sequence(definition), (Definition.priority_at_offset(definition) or ''), id)
  return Definition.created(definition) .. ' ' .. bytes .. ' ' .. score_of(Key.scheduled, member) .. ' '
    .. score_of(Key.retrying, member) .. ' ' .. score_of(Key.job_expiry, id) .. ' ' .. score_of(Key.output_expiry, id)
end

local rows = {}
for index, id in ipairs(ARGV) do
  local definition = redis.call('HGET', Key.definitions, id)
  rows[index] = definition and describe(id, definition) or ''
  if bytes_left <= 0 then break end
end
return rows
