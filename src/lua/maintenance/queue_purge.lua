--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: source after limit older_ms set_back_ms states
--! flags: allow-oom
--! returns: how many were removed, and the sequence behind which to go on or nothing: that was all of this source
-- Removes jobs of one source that ended so long ago or, if they wait, were enqueued so long ago, in order of arrival. source: a letter as in job_list;
-- states, for what is aside: letters of queued q, scheduled s, waiting h, retry_wait w.
--@include lib/now
--@include lib/batch
--@include jobs/control/remove_job
--@include lib/check_keys
--@include jobs/claim/ready_order
--@include lib/permissions
--@include lib/never
local BYTES_MAX = 524288
local _, removed_places = check_keys()
permit(meta, MOVES)
local oldest_kept = now - older_ms

-- The front of fifo, without what was removed before.
local function purge_fifo()
  local entries, gone, count, is_over = redis.call('LRANGE', fifo, 0, limit - 1), {}, 0, false
  for _, entry in ipairs(entries) do
    is_over = tonumber(string.sub(entry, 1, 13)) > oldest_kept
    if is_over then break end
    count = count + 1
    if #entry > 27 then gone[#gone + 1] = string.sub(entry, 28) end
  end
  take_off({ 0, count }, count - #gone, removed_places)
  delete_jobs(gone)
  write('ZREM', deadlines, gone)
  return { #gone, (is_over or #entries < tonumber(limit)) and '' or after }
end

local function enqueued_at(id)
  local head = header_of(redis.call('HGET', defs, id) or '')
  return head and tonumber(head.created) or 0
end

local function purge_ended(set)
  local found, ids, gone = redis.call('ZRANGEBYSCORE', set, '(' .. after, '+inf', 'WITHSCORES', 'LIMIT', 0, limit), {}, {}
  for index = 1, #found, 2 do ids[#ids + 1] = found[index] end
  if #ids == 0 then return { 0, '' } end
  local is_over = #ids < tonumber(limit) or enqueued_at(ids[#ids]) > oldest_kept + set_back_ms
  for index, text in ipairs(read('HMGET', run, ids)) do
    local job = text and run_of(text)
    if not job or tonumber(job.updated) <= oldest_kept then gone[#gone + 1] = ids[index] end
  end
  remove_ended(gone)
  return { #gone, is_over and '' or found[#found] }
end

local function state_of(id, head)
  local member = delayed_member(id, head)
  local due = redis.call('ZSCORE', scheduled, member)
  return due and (due == NEVER and 'h' or 's') or redis.call('ZSCORE', retrying, member) and 'w' or 'q'
end

-- A definition is as large as its payload, so they are read one by one, and not too many.
local function purge_aside()
  local found, count, bytes = redis.call('ZRANGEBYSCORE', aside, '(' .. after, '+inf', 'WITHSCORES', 'LIMIT', 0, limit), 0, 0
  for index = 1, #found, 2 do
    local id = found[index]
    local def = redis.call('HGET', defs, id)
    local head = def and header_of(def)
    if head and tonumber(head.created) > oldest_kept + set_back_ms then return { count, '' } end
    if not head or (tonumber(head.created) <= oldest_kept and string.find(states, state_of(id, head), 1, true)) then
      remove_job(id, def, redis.call('HGET', run, id))
      count = count + 1
    end
    bytes = bytes + #(def or '')
    if bytes > BYTES_MAX then return { count, found[index + 1] } end
  end
  return { count, #found < limit * 2 and '' or found[#found] }
end

if source == 'f' then return purge_fifo() end
if source == 'a' then return purge_aside() end
return purge_ended(({ c = completed, k = cancelled, d = dlq })[source])
