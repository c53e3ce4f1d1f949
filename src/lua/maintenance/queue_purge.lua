-- Removes one batch of old jobs from one key, in arrival order.
--
--! keys: JOB_KEYS
--! args:
--!   source         the key to scan, as a `Source`
--!   after          the sequence to start after
--!   limit          the most jobs to scan
--!   min_age_ms     counted from the finish time of a finished job, and from the enqueue time of a waiting job
--!   clock_skew_ms  how far to scan past the cutoff, in case the server's clock was set back
--!   states         the states to remove from `Key.waiting_index`, each as a `StateCode`
--! returns:
--!   removed              the number of jobs removed
--!   next_after           the `after` of the next batch, or empty at the end
--!   has_released         1 if a job that waited for a deduplication key can now run
--!   pending_trigger_ids  the finished jobs that were skipped, because a trigger still needs them
--! flags: allow-oom
--@include lib/now lib/batch jobs/control/remove_job lib/check_keys jobs/claim/remove_claimed lib/permissions

local BYTES_MAX = 524288
-- `placeholder_count` is the number of entries that removed jobs have left in `Key.fifo`.
local _, placeholder_count = check_keys_and_read_meta()
check_permissions(Key.meta, MOVE_COMMANDS)
local cutoff, pending_trigger_ids = now - min_age_ms, {}

-- Each `purge_` function returns the first two values of the reply. This one also drops placeholders, without counting
-- them.
local function purge_fifo()
  local entries = redis.call('LRANGE', Key.fifo, 0, limit - 1)
  local purged_ids, count, is_exhausted = {}, 0, false
  for _, entry in ipairs(entries) do
    is_exhausted = tonumber(Entry.run_at(entry)) > cutoff
    if is_exhausted then break end
    count = count + 1
    if Entry.has_job(entry) then purged_ids[#purged_ids + 1] = Entry.id(entry) end
  end
  remove_claimed({ ready = 0, fifo = count }, count - #purged_ids, placeholder_count)
  delete_jobs(purged_ids)
  batch_write('ZREM', Key.deadlines, purged_ids)
  return { #purged_ids, (is_exhausted or #entries < tonumber(limit)) and '' or after }
end

local function enqueued_at(id)
  local header = parse_header(redis.call('HGET', Key.definitions, id) or '')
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
  for index, run_record in ipairs(batch_read('HMGET', Key.runs, ids)) do
    local job = run_record and parse_run(run_record)
    if not job or tonumber(job.updated) <= cutoff then
      table.insert(job and has_pending_trigger(ids[index]) and pending_trigger_ids or purged_ids, ids[index])
    end
  end
  remove_finished(purged_ids)
  return { #purged_ids, is_exhausted and '' or scored_ids[#scored_ids] }
end

-- Definitions include their payloads, so they are read one by one, up to a byte limit.
local function purge_waiting()
  local scored_ids =
    redis.call('ZRANGEBYSCORE', Key.waiting_index, '(' .. after, '+inf', 'WITHSCORES', 'LIMIT', 0, limit)
  local count, bytes = 0, 0
  for index = 1, #scored_ids, 2 do
    local id = scored_ids[index]
    local definition = redis.call('HGET', Key.definitions, id)
    local header = definition and parse_header(definition)
    if header and tonumber(header.created) > cutoff + clock_skew_ms then return { count, '' } end
    if
      not header or (tonumber(header.created) <= cutoff and string.find(states, waiting_state(id, header), 1, true))
    then
      remove_job(id, definition, redis.call('HGET', Key.runs, id))
      count = count + 1
    end
    bytes = bytes + #(definition or '')
    if bytes > BYTES_MAX then return { count, scored_ids[index + 1] } end
  end
  return { count, #scored_ids < limit * 2 and '' or scored_ids[#scored_ids] }
end

local reply
if source == Source.FIFO then
  reply = purge_fifo()
elseif source == Source.WAITING_INDEX then
  reply = purge_waiting()
else
  local finished_sets =
    { [Source.COMPLETED] = Key.completed, [Source.CANCELLED] = Key.cancelled, [Source.DLQ] = Key.dlq }
  reply = purge_finished(finished_sets[source])
end
add_pair(reply, dedupe_state.has_released and 1 or 0, pending_trigger_ids)
return reply
