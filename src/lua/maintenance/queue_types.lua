--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms
--!   history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: limit keep_ms types_max gap_ms dead_after_ms handled_count ...
--! flags: allow-oom
--! returns: the types that have parked jobs, and the ids of the dead-lettered jobs
-- Records job types that no live worker handles, and dead-letters up to `limit` jobs that have waited too long for a
-- handler. After the named arguments come `handled_count` handled types, then pairs of an unhandled type and the
-- failure for its jobs.
--@include lib/now
--@include lib/batch
--@include jobs/waiting/unplace_job
--@include jobs/ack/finish
--@include lib/check_keys
--@include lib/permissions
--@include limits/keys/key_labels
local _, _, limits_text = check_keys()
check_permissions(meta, MOVE_COMMANDS)

-- A job that a claim cannot handle is parked under a label for its type (see limits/type_label.lua). A member of
-- `parked` is `<digest 40><priority 10><run_at 13><sequence 14><id>`. A queue in keyed mode lists its labels in `meta`.
local parked_types, min_member = {}, '-'
local is_keyed = string.sub(limits_text or '', -1) == 'k'
for _, label in ipairs(parse_labels(is_keyed and redis.call('HGET', meta, 'labels') or '')) do
  if #parked_types < tonumber(types_max) and first_parked_under(label) then
    parked_types[#parked_types + 1] = label.type
  end
end
while not is_keyed and #parked_types < tonumber(types_max) do
  local member = redis.call('ZRANGEBYLEX', parked, min_member, '+', 'LIMIT', 0, 1)[1]
  if not member then break end
  local group = parked_under(member)
  if is_label(group) then parked_types[#parked_types + 1] = string.sub(group, 2) end
  min_member = '(' .. string.sub(member, 1, 40) .. ':'
end

-- `unknown` in `meta` has a line `<since> <last reported> <type>` per type. A line that was last reported more than
-- `gap_ms` ago is discarded, because a worker may have handled the type in between.
local times_by_type, stored_text = {}, redis.call('HGET', meta, 'unknown')
for since, reported, job_type in string.gmatch(stored_text or '', '(%d+) (%d+) ([^\n]*)\n') do
  if now - reported <= tonumber(gap_ms) then times_by_type[job_type] = { since = since, reported = reported } end
end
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
  redis.call('HSET', meta, 'unknown', table.concat(lines))
elseif stored_text then
  redis.call('HDEL', meta, 'unknown')
end

local dead_lettered_ids = {}
local function dead_letter(member, failure)
  local id = string.sub(member, 78)
  local def, run_text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  local header = def and parse_header(def)
  local job = header and (run_text and parse_run(run_text) or first_run(header))
  if not job then return end
  local changed_at = tonumber(run_text and job.updated or header.created) or now
  local ready_at = math.max(tonumber(string.sub(member, 51, 63)) or 0, changed_at)
  if now - ready_at < tonumber(dead_after_ms) then return end
  unplace(id, header, run_text and job)
  redis.call('HSETNX', failures, id, failure)
  finish(id, job, { set = dlq, state = 'D', keep_ms = keep_ms, code = 'UNKNOWN_JOB_TYPE' })
  dead_lettered_ids[#dead_lettered_ids + 1] = id
end
for arg_index = last_handled_arg + 1, #ARGV, 2 do
  local remaining_limit, prefix = limit - #dead_lettered_ids, label_prefix(ARGV[arg_index])
  if remaining_limit > 0 and now - times_by_type[ARGV[arg_index]].since >= tonumber(dead_after_ms) then
    -- Digests are hexadecimal, so `g` sorts after every member with this prefix.
    local members = redis.call('ZRANGEBYLEX', parked, '[' .. prefix, '(' .. prefix .. 'g', 'LIMIT', 0, remaining_limit)
    for _, member in ipairs(members) do
      dead_letter(member, ARGV[arg_index + 1])
    end
  end
end
return { parked_types, dead_lettered_ids }
