-- Tracks the job types that no live worker handles, and dead-letters jobs that have waited too long for a handler.
-- A claim parks a job that its worker cannot handle: it moves the job to `Key.parked`. Parked jobs are grouped by
-- concurrency key, or in this case by a label, which is a group name that stands for a job type.
--
--! keys: JOB_KEYS
--! args:
--!   limit          the most jobs to dead-letter
--!   retention_ms   how long to retain those dead letters. Empty means forever
--!   types_max      the most types to return
--!   gap_ms         how long a report of an unhandled type stays valid
--!   dead_after_ms  how long a job may wait for a handler
--!   handled_count  the number of handled types
--! more args: the handled types, then pairs of an unhandled type and the failure for its jobs
--! returns:
--!   parked_types  the types that have parked jobs
--!   dead_lettered_ids
--! flags: allow-oom
--@include lib/now lib/batch jobs/waiting/remove_waiting jobs/ack/finish lib/check_keys lib/permissions
--@include limits/keys/key_labels

-- Of the queue's settings, only its `Limits` are needed. They say whether it is in keyed mode, which a queue enters
-- when it is fair, or when its concurrency keys have rate limits, overrides or pauses.
local _, _, limits_text = check_keys_and_read_meta()
check_permissions(Key.meta, MOVE_COMMANDS)

-- Find the types that have parked jobs. Only one of the next two loops runs.
local parked_types, range_start = {}, '-'
local is_keyed = Limits.is_keyed(limits_text or '')
-- In keyed mode, `Meta.TYPE_LABELS` lists the types. Skip those that have no parked job left.
for _, label in ipairs(parse_labels(is_keyed and redis.call('HGET', Key.meta, Meta.TYPE_LABELS) or '')) do
  if #parked_types < tonumber(types_max) and first_parked_under(label) then
    parked_types[#parked_types + 1] = label.type
  end
end
-- Other queues have no such list, so read the first job of each group.
while not is_keyed and #parked_types < tonumber(types_max) do
  local member = redis.call('ZRANGEBYLEX', Key.parked, range_start, '+', 'LIMIT', 0, 1)[1]
  if not member then break end
  local group = parked_under(member)
  if is_label(group) then parked_types[#parked_types + 1] = TypeLabel.without_prefix(group) end
  -- The members of a group start with the same digest, so this skips to the next group.
  range_start = '(' .. Parked.digest(member) .. SortsAfter.DIGITS
end

-- `Meta.UNHANDLED_TYPES` has a line `<since> <last reported> <type>` per type. A line that was last reported more than
-- `gap_ms` ago is discarded, because a worker may have handled the type in between.
local times_by_type, stored_text = {}, redis.call('HGET', Key.meta, Meta.UNHANDLED_TYPES)
for since, reported, job_type in string.gmatch(stored_text or '', '(%d+) (%d+) ([^\n]*)\n') do
  if now - reported <= tonumber(gap_ms) then times_by_type[job_type] = { since = since, reported = reported } end
end
-- Forget the types that are handled again, then record this report for the unhandled types.
local last_handled_arg = args_read + tonumber(handled_count)
for arg_index = args_read + 1, last_handled_arg do
  times_by_type[ARGV[arg_index]] = nil
end
for arg_index = last_handled_arg + 1, #ARGV, 2 do
  local previous = times_by_type[ARGV[arg_index]]
  times_by_type[ARGV[arg_index]] = { since = previous and previous.since or now_text, reported = now_text }
end
local lines = {}
for job_type, times in pairs(times_by_type) do
  lines[#lines + 1] = times.since .. ' ' .. times.reported .. ' ' .. job_type .. '\n'
end
if #lines > 0 then
  redis.call('HSET', Key.meta, Meta.UNHANDLED_TYPES, table.concat(lines))
elseif stored_text then
  redis.call('HDEL', Key.meta, Meta.UNHANDLED_TYPES)
end

-- A job is dead-lettered only if both the job and its type have waited for `dead_after_ms`.
local dead_lettered_ids = {}
local function dead_letter(member, failure)
  local id = Parked.id(member)
  local definition, run_record = redis.call('HGET', Key.definitions, id), redis.call('HGET', Key.runs, id)
  local header = definition and parse_header(definition)
  local job = header and (run_record and parse_run(run_record) or first_run(header))
  if not job then return end
  local changed_at = tonumber(run_record and job.updated or header.created) or now
  local ready_at = math.max(tonumber(Parked.run_at(member)) or 0, changed_at)
  if now - ready_at < tonumber(dead_after_ms) then return end
  remove_waiting(id, header, run_record and job)
  redis.call('HSETNX', Key.failures, id, failure)
  finish(id, job, { set = Key.dlq, state = RunState.DEAD, retention_ms = retention_ms, code = 'UNKNOWN_JOB_TYPE' })
  dead_lettered_ids[#dead_lettered_ids + 1] = id
end

for arg_index = last_handled_arg + 1, #ARGV, 2 do
  local job_type, failure = ARGV[arg_index], ARGV[arg_index + 1]
  local remaining_limit, prefix = limit - #dead_lettered_ids, label_prefix(job_type)
  if remaining_limit > 0 and now - times_by_type[job_type].since >= tonumber(dead_after_ms) then
    -- The members of all jobs that are parked under this type start with `prefix`.
    local members =
      redis.call('ZRANGEBYLEX', Key.parked, '[' .. prefix, '(' .. prefix .. SortsAfter.HEX, 'LIMIT', 0, remaining_limit)
    for _, member in ipairs(members) do
      dead_letter(member, failure)
    end
  end
end
return { parked_types, dead_lettered_ids }
