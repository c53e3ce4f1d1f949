--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: source after limit older_ms set_back_ms states
--! flags: allow-oom
--! returns: the number of jobs removed, the sequence to continue after (empty if this source is exhausted), and 1 if a follow-up was released
-- Removes old jobs from one source, in arrival order. Age counts from the finish time for finished jobs, and from the
-- enqueue time for waiting jobs. `source` is a letter as in job_list. `states` filters `aside`: q queued, s scheduled,
-- h waiting, w retry_wait.
--@include lib/now
--@include lib/batch
--@include jobs/control/remove_job
--@include lib/check_keys
--@include jobs/claim/ready_order
--@include lib/permissions
--@include lib/never
local BYTES_MAX = 524288
local _, removed_places = check_keys()
check_permissions(meta, MOVE_COMMANDS)
local oldest_kept = now - older_ms

-- Purges the front of `fifo`. Placeholders are dropped too, but are not counted.
local function purge_fifo()
  local entries, gone, count, is_over = redis.call('LRANGE', fifo, 0, limit - 1), {}, 0, false
  for _, entry in ipairs(entries) do
    is_over = tonumber(string.sub(entry, 1, 13)) > oldest_kept
    if is_over then break end
    count = count + 1
    if #entry > 27 then gone[#gone + 1] = string.sub(entry, 28) end
  end
  remove_claimed({ 0, count }, count - #gone, removed_places)
  delete_jobs(gone)
  write('ZREM', deadlines, gone)
  return { #gone, (is_over or #entries < tonumber(limit)) and '' or after }
end

local function enqueued_at(id)
  local header = parse_header(redis.call('HGET', defs, id) or '')
  return header and tonumber(header.created) or 0
end

local function purge_finished(set)
  local found, ids, gone = redis.call('ZRANGEBYSCORE', set, '(' .. after, '+inf', 'WITHSCORES', 'LIMIT', 0, limit), {}, {}
  for index = 1, #found, 2 do ids[#ids + 1] = found[index] end
  if #ids == 0 then return { 0, '' } end
  local is_over = #ids < tonumber(limit) or enqueued_at(ids[#ids]) > oldest_kept + set_back_ms
  for index, text in ipairs(read('HMGET', run, ids)) do
    local job = text and parse_run(text)
    if not job or tonumber(job.updated) <= oldest_kept then gone[#gone + 1] = ids[index] end
  end
  remove_finished(gone)
  return { #gone, is_over and '' or found[#found] }
end

local function state_of(id, header)
  local member = delayed_member(id, header)
  local due = redis.call('ZSCORE', scheduled, member)
  return due and (due == NEVER and 'h' or 's') or redis.call('ZSCORE', retrying, member) and 'w' or 'q'
end

-- Definitions include their payloads, so they are read one by one, up to a byte limit.
local function purge_indexes()
  local found, count, bytes = redis.call('ZRANGEBYSCORE', aside, '(' .. after, '+inf', 'WITHSCORES', 'LIMIT', 0, limit), 0, 0
  for index = 1, #found, 2 do
    local id = found[index]
    local def = redis.call('HGET', defs, id)
    local header = def and parse_header(def)
    if header and tonumber(header.created) > oldest_kept + set_back_ms then return { count, '' } end
    if not header or (tonumber(header.created) <= oldest_kept and string.find(states, state_of(id, header), 1, true)) then
      remove_job(id, def, redis.call('HGET', run, id))
      count = count + 1
    end
    bytes = bytes + #(def or '')
    if bytes > BYTES_MAX then return { count, found[index + 1] } end
  end
  return { count, #found < limit * 2 and '' or found[#found] }
end

local reply = source == 'f' and purge_fifo() or source == 'a' and purge_indexes()
  or purge_finished(({ c = completed, k = cancelled, d = dlq })[source])
if dedupe_state.has_released then reply[3] = 1 end
return reply
