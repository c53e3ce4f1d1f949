--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: limit keep_ms types_max gap_ms dead_after_ms known ...
--! flags: allow-oom
--! returns: the types that have parked jobs, and the ids of the dead-lettered jobs
-- Records job types that no live worker handles, and dead-letters up to `limit` jobs that have waited too long for a
-- handler. After the named arguments come `known` handled types, then pairs of an unhandled type and the failure for
-- its jobs.
--@include lib/now
--@include lib/batch
--@include jobs/waiting/unplace_job
--@include jobs/ack/finish
--@include lib/check_keys
--@include lib/permissions
--@include limits/keys/key_labels
local _, _, limits_text = check_keys()
check_permissions(meta, MOVE_COMMANDS)
local parked_types, from = {}, '-'
local is_keyed = string.sub(limits_text or '', -1) == 'k'
for _, label in ipairs(parse_labels(is_keyed and redis.call('HGET', meta, 'labels') or '')) do
  if #parked_types < tonumber(types_max) and first_under(label) then parked_types[#parked_types + 1] = label.type end
end
while not is_keyed and #parked_types < tonumber(types_max) do
  local member = redis.call('ZRANGEBYLEX', parked, from, '+', 'LIMIT', 0, 1)[1]
  if not member then break end
  local place = parked_under(member)
  if is_label(place) then parked_types[#parked_types + 1] = string.sub(place, 2) end
  from = '(' .. string.sub(member, 1, 40) .. ':'
end

-- `unknown` in `meta` has a line `<since> <last reported> <type>` per type. A line that was last reported more than
-- `gap_ms` ago is discarded, because a worker may have handled the type in between.
local since_of, before = {}, redis.call('HGET', meta, 'unknown')
for since, reported, type_ in string.gmatch(before or '', '(%d+) (%d+) ([^\n]*)\n') do
  if now - reported <= tonumber(gap_ms) then since_of[type_] = { since, reported } end
end
local known_end = args_read + tonumber(known)
for at = args_read + 1, known_end do since_of[ARGV[at]] = nil end
for at = known_end + 1, #ARGV, 2 do since_of[ARGV[at]] = { (since_of[ARGV[at]] or { now_text })[1], now_text } end
local lines = {}
for type_, times in pairs(since_of) do lines[#lines + 1] = times[1] .. ' ' .. times[2] .. ' ' .. type_ .. '\n' end
if #lines > 0 then redis.call('HSET', meta, 'unknown', table.concat(lines)) elseif before then redis.call('HDEL', meta, 'unknown') end

local dead = {}
local function dead_letter(member, failure)
  local id = string.sub(member, 78)
  local def, text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  local header = def and parse_header(def)
  local job = header and (text and parse_run(text) or first_run(header))
  local ready_at = math.max(tonumber(string.sub(member, 51, 63)) or 0, job and tonumber(text and job.updated or header.created) or now)
  if not job or now - ready_at < tonumber(dead_after_ms) then return end
  unplace(id, header, text and job)
  if keep_ms ~= '0' then redis.call('HSETNX', failures, id, failure) end
  finish(id, job, { set = dlq, state = 'D', keep_ms = keep_ms, code = 'UNKNOWN_JOB_TYPE' })
  dead[#dead + 1] = id
end
for at = known_end + 1, #ARGV, 2 do
  local left, prefix = limit - #dead, label_prefix(ARGV[at])
  if left > 0 and now - since_of[ARGV[at]][1] >= tonumber(dead_after_ms) then
    for _, member in ipairs(redis.call('ZRANGEBYLEX', parked, '[' .. prefix, '(' .. prefix .. 'g', 'LIMIT', 0, left)) do dead_letter(member, ARGV[at + 1]) end
  end
end
return { parked_types, dead }
