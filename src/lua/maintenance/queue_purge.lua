--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms
--!   history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: source after limit min_age_ms clock_skew_ms states
--! flags: allow-oom
--! returns: the number of jobs removed, the sequence to continue after (empty if this source is exhausted), 1 if a
--!   follow-up was released, and the finished jobs that were kept for a pending trigger
-- Removes old jobs from one source, in arrival order. Age counts from the finish time for finished jobs, and from the
-- enqueue time for waiting jobs. `source` is a letter as in job_list. `states` filters `aside`: q queued, s scheduled,
-- h waiting, w retry_wait. The scan continues `clock_skew_ms` past the cutoff, in case the server's clock was set back.
--@include lib/now
--@include lib/batch
--@include jobs/control/remove_job
--@include lib/check_keys
--@include jobs/claim/ready_order
--@include lib/permissions
--@include lib/never
local BYTES_MAX = 524288
local _, placeholder_count = check_keys()
check_permissions(meta, MOVE_COMMANDS)
local cutoff, kept_ids = now - min_age_ms, {}

-- Purges the front of `fifo`. An entry is `<run_at 13><sequence 14><id>`. The placeholders of removed jobs have no id.
-- They are dropped too, but are not counted.
local function purge_fifo()
  local entries, purged_ids, count, is_exhausted = redis.call('LRANGE', fifo, 0, limit - 1), {}, 0, false
  for _, entry in ipairs(entries) do
    is_exhausted = tonumber(string.sub(entry, 1, 13)) > cutoff
    if is_exhausted then break end
    count = count + 1
    if #entry > 27 then purged_ids[#purged_ids + 1] = string.sub(entry, 28) end
  end
  remove_claimed({ 0, count }, count - #purged_ids, placeholder_count)
  delete_jobs(purged_ids)
  write('ZREM', deadlines, purged_ids)
  return { #purged_ids, (is_exhausted or #entries < tonumber(limit)) and '' or after }
end

local function enqueued_at(id)
  local header = parse_header(redis.call('HGET', defs, id) or '')
  return header and tonumber(header.created) or 0
end

local function purge_finished(set)
  local scored_ids = redis.call('ZRANGEBYSCORE', set, '(' .. after, '+inf', 'WITHSCORES', 'LIMIT', 0, limit)
  local ids, purged_ids = {}, {}
  for index = 1, #scored_ids, 2 do
    ids[#ids + 1] = scored_ids[index]
  end
  if #ids == 0 then return { 0, '' } end
  local is_exhausted = #ids < tonumber(limit) or enqueued_at(ids[#ids]) > cutoff + clock_skew_ms
  for index, run_text in ipairs(read('HMGET', run, ids)) do
    local job = run_text and parse_run(run_text)
    if not job or tonumber(job.updated) <= cutoff then
      table.insert(job and has_pending_trigger(ids[index]) and kept_ids or purged_ids, ids[index])
    end
  end
  remove_finished(purged_ids)
  return { #purged_ids, is_exhausted and '' or scored_ids[#scored_ids] }
end

local function waiting_state(id, header)
  local member = delayed_member(id, header)
  local due_at = redis.call('ZSCORE', scheduled, member)
  if due_at then return due_at == NEVER and 'h' or 's' end
  return redis.call('ZSCORE', retrying, member) and 'w' or 'q'
end

-- Definitions include their payloads, so they are read one by one, up to a byte limit.
local function purge_waiting()
  local scored_ids = redis.call('ZRANGEBYSCORE', aside, '(' .. after, '+inf', 'WITHSCORES', 'LIMIT', 0, limit)
  local count, bytes = 0, 0
  for index = 1, #scored_ids, 2 do
    local id = scored_ids[index]
    local def = redis.call('HGET', defs, id)
    local header = def and parse_header(def)
    if header and tonumber(header.created) > cutoff + clock_skew_ms then return { count, '' } end
    if
      not header or (tonumber(header.created) <= cutoff and string.find(states, waiting_state(id, header), 1, true))
    then
      remove_job(id, def, redis.call('HGET', run, id))
      count = count + 1
    end
    bytes = bytes + #(def or '')
    if bytes > BYTES_MAX then return { count, scored_ids[index + 1] } end
  end
  return { count, #scored_ids < limit * 2 and '' or scored_ids[#scored_ids] }
end

local reply
if source == 'f' then
  reply = purge_fifo()
elseif source == 'a' then
  reply = purge_waiting()
else
  local finished_sets = { c = completed, k = cancelled, d = dlq }
  reply = purge_finished(finished_sets[source])
end
reply[3], reply[4] = dedupe_state.has_released and 1 or 0, kept_ids
return reply
