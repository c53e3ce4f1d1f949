--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: limit keep_ms types_max gap_ms dead_after_ms known ...
--! flags: allow-oom
--! returns: types of which jobs are set aside, ids that are dead now
-- Takes note of types that no live worker knows, and dead-letters up to `limit` jobs that have waited for one of them for too long.
-- Behind the arguments: so many types that are known, then pairs of one that is not and the failure of its jobs.
--@include lib/now
--@include lib/batch
--@include jobs/waiting/unplace_job
--@include jobs/ack/finish
--@include lib/check_keys
--@include lib/permissions
--@include limits/type_label
check_keys()
permit(meta, MOVES)
local aside_types, from = {}, '-'
while #aside_types < tonumber(types_max) do
  local member = redis.call('ZRANGEBYLEX', parked, from, '+', 'LIMIT', 0, 1)[1]
  if not member then break end
  local place = place_of(member)
  if is_label(place) then aside_types[#aside_types + 1] = string.sub(place, 2) end
  from = '(' .. string.sub(member, 1, 40) .. ':'
end

-- `unknown` in meta: a line for each type, `<since> <when that was last said> <type>`. What was said too long ago proves nothing.
local since_of, before = {}, redis.call('HGET', meta, 'unknown')
for since, said, type_ in string.gmatch(before or '', '(%d+) (%d+) ([^\n]*)\n') do
  if now - said <= tonumber(gap_ms) then since_of[type_] = { since, said } end
end
local asked = args_read + tonumber(known)
for at = args_read + 1, asked do since_of[ARGV[at]] = nil end
for at = asked + 1, #ARGV, 2 do since_of[ARGV[at]] = { (since_of[ARGV[at]] or { now_text })[1], now_text } end
local lines = {}
for type_, times in pairs(since_of) do lines[#lines + 1] = times[1] .. ' ' .. times[2] .. ' ' .. type_ .. '\n' end
if #lines > 0 then redis.call('HSET', meta, 'unknown', table.concat(lines)) elseif before then redis.call('HDEL', meta, 'unknown') end

local dead = {}
local function bury(member, failure)
  local id = string.sub(member, 78)
  local def, text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  local head = def and header_of(def)
  local job = head and (text and run_of(text) or first_run(head))
  local ready_at = math.max(tonumber(string.sub(member, 51, 63)) or 0, job and tonumber(text and job.updated or head.created) or now)
  if not job or now - ready_at < tonumber(dead_after_ms) then return end
  unplace(id, head, text and job)
  if keep_ms ~= '0' then redis.call('HSETNX', failures, id, failure) end
  finish(id, job, { set = dlq, state = 'D', keep_ms = keep_ms, code = 'UNKNOWN_JOB_TYPE' })
  dead[#dead + 1] = id
end
for at = asked + 1, #ARGV, 2 do
  local left, digest = limit - #dead, redis.sha1hex(label_of(ARGV[at]))
  if left > 0 and now - since_of[ARGV[at]][1] >= tonumber(dead_after_ms) then
    for _, member in ipairs(redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', 0, left)) do bury(member, ARGV[at + 1]) end
  end
end
return { aside_types, dead }
