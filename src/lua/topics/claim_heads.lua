-- The claim of job_ack_and_claim on a topic, in place of claim_and_reply.lua. It takes the heads (first jobs) of the
-- partitions that the worker names, ordered by run time.
--
-- A head whose type the worker does not handle is also listed in `Key.parked`, under a label for its type, where
-- maintenance finds it. `completed_leases` (ack.lua) has the ids of the jobs that this call completed.
--@include lib/check_claim_keys jobs/claim/lease_jobs limits/read_limits limits/type_label limits/parked_member

-- The job types that the claim covers, as a set. nil means all types.
local types = nil
local HEADS_MAX = 1024

-- On a topic, `limit` is `<count>`, then `,<hex number>` per partition, then a line feed and a name per job type.
-- Without types, the claim covers all types.
local max_jobs, claimed_partitions, type_names = string.match(limit, '^(%-?%d+)([,%x]*)(.*)$')
for name in string.gmatch(type_names or '', '\n([^\n]*)') do
  types = types or {}
  types[name] = true
end

-- Returns the claimable members of `Key.heads` and their run times. Also returns whether this call created a head in a
-- partition that the claim does not name, because that partition's worker may be idle.
local function claimable_heads()
  local scored_heads = redis.call('ZRANGE', Key.heads, 0, HEADS_MAX - 1, 'WITHSCORES')
  local members, run_times, has_head_for_other_worker = {}, {}, false
  -- After a change of the partition count, a new partition is closed until the old ones with its keys have drained.
  local is_open = #scored_heads > 0 and partition_barrier()
  for index = 1, #scored_heads, 2 do
    local partition = Head.partition(scored_heads[index])
    if not string.find(claimed_partitions, ',' .. Partition.hex_number(partition), 1, true) then
      has_head_for_other_worker = has_head_for_other_worker or partitions_with_new_head[partition] or false
    elseif is_open(partition) then
      members[#members + 1], run_times[#run_times + 1] = scored_heads[index], tonumber(scored_heads[index + 1])
    end
  end
  return members, run_times, has_head_for_other_worker
end

-- Counts running jobs by concurrency key. Jobs that this call completed still have their leases, and are not counted.
local function count_running_by_key()
  local is_completed, running_by_key = {}, {}
  for _, id in ipairs(completed_leases) do
    is_completed[id] = true
  end
  local ids = redis.call('ZRANGE', Key.leases, 0, redis.call('ZCARD', Key.leases))
  for index, key in ipairs(batch_read('HMGET', Key.concurrency_keys, ids)) do
    if key and not is_completed[ids[index]] then running_by_key[key] = (running_by_key[key] or 0) + 1 end
  end
  return running_by_key
end

-- Picks up to `max_heads` heads, in the form that `lease_jobs` takes. The result also has `unhandled` (heads of types
-- that the claim does not cover), `is_blocked_by_key` (a key limit blocked a head) and `has_more`.
local function pick_heads(members, run_times, max_heads, max_per_key)
  local picked = {
    ids = {},
    entries = {},
    definitions = {},
    members = {},
    taken = { ready = 0, fifo = 0 },
    placeholders_taken = 0,
    unhandled = {},
  }
  local running_by_key = max_per_key and count_running_by_key()
  local head_index, is_truncated = 1, false
  while #picked.ids < max_heads and head_index <= #members and not is_truncated do
    local ids = {}
    for index = head_index, math.min(#members, head_index + max_heads - #picked.ids - 1) do
      ids[#ids + 1] = Head.id(members[index])
    end
    local definitions = read_definitions(ids)
    local keys = max_per_key and batch_read('HMGET', Key.concurrency_keys, ids) or {}
    is_truncated = #definitions < #ids
    for index, definition in ipairs(definitions) do
      local position, key = #picked.ids + 1, keys[index]
      local entry = Format.time(run_times[head_index]) .. Definition.sequence(definition or '') .. ids[index]
      if definition and types and not types[parse_job_type(definition)] then
        add_pair(picked.unhandled, 0, parked_member(type_label(parse_job_type(definition) or ''), 0, entry))
      elseif key and (running_by_key[key] or 0) >= max_per_key then
        picked.is_blocked_by_key = true
      else
        if key then running_by_key[key] = (running_by_key[key] or 0) + 1 end
        picked.ids[position], picked.entries[position] = ids[index], entry
        picked.definitions[position], picked.members[position] = definition, members[head_index]
      end
      head_index = head_index + 1
    end
  end
  picked.has_more = head_index <= #members
  return picked
end

-- job_ack_and_claim calls this to validate the limits before any write.
local limited_claims = read_limits

-- Removes the leased heads from `Key.heads` and `Key.parked`. A head without a definition was deleted by hand.
local function start_heads(picked)
  local deleted_ids, has_parked = {}, redis.call('EXISTS', Key.parked) == 1
  for index, definition in ipairs(picked.definitions) do
    if not definition then
      deleted_ids[#deleted_ids + 1] = picked.ids[index]
    elseif has_parked then
      redis.call(
        'ZREM', Key.parked, parked_member(type_label(parse_job_type(definition) or ''), 0, picked.entries[index])
      )
    end
  end
  batch_write('ZREM', Key.heads, picked.members)
  batch_write('ZADD', Key.parked, picked.unhandled)
  if #deleted_ids > 0 then delete_jobs(deleted_ids) end
end

-- Returns the claimed jobs, whether repeating the claim could get more, the throttle reason, and whether a new head is
-- ready for another worker.
local function claim_heads(limits)
  local members, run_times, has_head_for_other_worker = claimable_heads()
  local slots = math.huge
  if limits.in_flight then
    local running_count = redis.call('ZCARD', Key.leases) - #completed_leases
    slots = math.max(0, limits.in_flight - running_count)
  end
  local tokens = limits.rate and available_tokens(limits.rate, limits.debt) or math.huge
  local allowed, requested = math.min(slots, tokens), tonumber(max_jobs)
  local picked = pick_heads(members, run_times, math.min(requested, allowed), limits.per_key)
  picked.ready_ids, picked.runs = picked.ids, batch_read('HMGET', Key.runs, picked.ids)
  if #picked.ids + #picked.unhandled > 0 then picked.update_parked = start_heads end
  local ids, claimed_definitions, previous_records, retry_settings = lease_jobs(picked, 0)
  if limits.rate and #ids > 0 then
    limits.debt = limits.debt + #ids * limits.rate.period_ms
    redis.call('HSET', Key.meta, Meta.START_BUCKET, format_bucket(limits.debt))
  end

  local throttle, is_full, has_heads_left = '', #ids >= requested, picked.has_more or picked.is_blocked_by_key
  if is_full or not has_heads_left then
    throttle = ''
  elseif #ids < allowed then
    throttle = picked.has_more and '' or ThrottleCode.KEY
  elseif slots <= tokens then
    throttle = ThrottleCode.IN_FLIGHT
  else
    throttle = ThrottleCode.RATE .. Format.integer(ms_until_token(limits.rate, limits.debt))
  end
  if throttle ~= '' then count_throttled(ThrottleText.code(throttle), 1) end
  local can_claim_more = #ids < allowed and (picked.has_more or (is_full and has_heads_left))
  return { ids, claimed_definitions, previous_records, retry_settings },
    can_claim_more,
    throttle,
    has_head_for_other_worker
end

-- Advances the partitions of completed jobs, claims, and builds the reply that job_ack_and_claim.lua describes.
local function claim_and_reply(ack_codes, paused, _, limits_text)
  local retained_ids = {}
  for _, id in ipairs(completed_leases) do
    if not has_left_partition[id] then retained_ids[#retained_ids + 1] = id end
  end
  leave_partitions(retained_ids)
  fill_heads()

  local flags, claimed, has_more, throttle, has_head_for_other_worker = '', { {}, {}, {}, {} }, false, '', false
  -- A call that only acks promotes no due jobs, so that each job stays where its ack put it.
  local due_at = max_jobs ~= ClaimLimit.NO_CLAIM and max_jobs ~= '0' and not paused and is_any_delayed() and next_due()
  if due_at and due_at <= now then
    check_permissions(Key.meta, MOVE_COMMANDS)
    promote_due(Key.scheduled, PROMOTE_MAX)
    promote_due(Key.retrying, PROMOTE_MAX)
    fill_heads()
  end
  local deadline = has_secondary_sets and first_score(Key.deadlines)
  if paused then
    flags = ClaimFlag.PAUSED
  elseif max_jobs == ClaimLimit.NO_CLAIM then
    flags = next(partitions_with_new_head) and ClaimFlag.JOB_UNBLOCKED or ''
  elseif deadline and deadline <= now then
    flags = ClaimFlag.DEADLINE_PASSED .. ClaimFlag.HAS_MORE
  else
    -- `lease_jobs` uses this flag only to decide whether there are deadlines to remove.
    has_secondary_sets = deadline
    claimed, has_more, throttle, has_head_for_other_worker = claim_heads(limits_text and read_limits(limits_text) or {})
    local is_limited = limits_text and limits_text ~= Limits.NONE
    flags = (has_more and ClaimFlag.HAS_MORE or '')
      .. (has_head_for_other_worker and ClaimFlag.JOB_UNBLOCKED or '')
      .. (is_limited and ClaimFlag.LIMITED or '')
  end

  has_secondary_sets = is_any_delayed()
  due_at = paused ~= true and (paused or next_due())
  local next_due_text = due_at and Format.integer(due_at) or ''
  local ids, definitions, previous_records, retry_settings = unpack(claimed)
  return {
    ack_codes,
    Format.integer(now_us),
    flags,
    next_due_text,
    ids,
    definitions,
    previous_records,
    retry_settings,
    throttle ~= '' and throttle or nil,
  }
end
