-- The fast path of job_ack_and_claim.lua on a topic. It reads that script's arguments, and returns the same reply.
--
-- A topic runs the jobs of each partition one at a time. Usually a worker completes the first job (the head) of some
-- partitions, and then starts the next job of each. This file handles only that case, with a third of the usual
-- commands. In any other case it changes nothing, and the general script runs. `try_fast_path` is the entry point.
--
-- That script's arguments `update_count`, `unretained_count`, `retained_groups` and `other_count` give the size of
-- each section of the call. `limit`, `worker`, `nonce`, `ordinal` and `lease_ms` describe the claim.
--@include jobs/claim/read_definitions jobs/lease/lease_token

local ACKS_MAX = 999 -- this path does not split long commands into chunks

local function has_any_field(hash, fields)
  for _, value in ipairs(redis.call('HMGET', hash, unpack(fields))) do
    if value then return true end
  end
  return false
end

-- Returns the `ids` and lease `tokens` of the completed jobs, and whether the jobs are retained or deleted. Returns nil
-- unless the call has only completions, all with the same retention.
local function read_completions()
  local is_retained = retained_groups == '1' and unretained_count == '0'
  if update_count ~= '0' or other_count ~= '0' or not (is_retained or retained_groups == '0') then return nil end
  -- Retained completions follow a header, which ends with their number.
  local header_end = is_retained and args_read + ArgCount.GROUP_HEADER or args_read
  local count = tonumber(is_retained and ARGV[header_end] or unretained_count) or 0
  local args_per_ack = is_retained and ArgCount.RETAINED_ACK or ArgCount.UNRETAINED_ACK
  if count <= 0 or count > ACKS_MAX or #ARGV ~= header_end + count * args_per_ack then return nil end

  local ids, tokens = {}, {}
  for first_arg = header_end + 1, #ARGV, args_per_ack do
    ids[#ids + 1], tokens[#tokens + 1] = ARGV[first_arg], ARGV[first_arg + 1]
  end
  return { ids = ids, tokens = tokens, is_retained = is_retained }
end

-- Returns whether the topic has more to do than advance these jobs' partitions: it has other claimable jobs, delays,
-- deadlines or deduplication keys, or one of these jobs has steps and so may have unread signals.
local function has_other_work(ids)
  local key_count =
    redis.call('EXISTS', Key.dedupe, Key.heads, Key.scheduled, Key.retrying, Key.deadlines, Key.parked, Key.steps)
  if key_count == 0 then return false end
  -- EXISTS counts keys, so this means that `Key.steps` is the only one that exists.
  local has_only_steps = key_count == redis.call('EXISTS', Key.steps)
  if not has_only_steps then return true end
  local header_fields = {}
  for index, id in ipairs(ids) do
    header_fields[index] = StepField.HEADER .. id
  end
  return has_any_field(Key.steps, header_fields)
end

-- Returns whether any of these jobs has optional data, which only the general script can delete.
local function has_optional_data(ids)
  local hashes = {
    Key.failures, Key.retry_settings, Key.history, Key.outputs, Key.progress, Key.logs, Key.idempotency_keys,
    Key.concurrency_keys,
  }
  if redis.call('EXISTS', Key.step_index, unpack(hashes)) == 0 then return false end
  if redis.call('EXISTS', Key.step_index) == 1 then
    for _, id in ipairs(ids) do
      if has_any_field(Key.steps, { StepField.HEADER .. id, StepField.OUTPUT_HEADER .. ' ' .. id }) then return true end
    end
  end
  for _, hash in ipairs(hashes) do
    if has_any_field(hash, ids) then return true end
  end
  return false
end

-- Returns the completed jobs' members of `Key.partition_queues`, and the ids of the jobs that follow them. Returns nil
-- unless every completed job is leased under its token, is in one of the worker's partitions, and is the head there.
local function find_next_jobs(completed, partition_list)
  local run_records = redis.call('HMGET', Key.runs, unpack(completed.ids))
  local placements = redis.call('HMGET', Key.placements, unpack(completed.ids)) -- each job's partition and position
  local members, next_ids = {}, {}
  for index, id in ipairs(completed.ids) do
    local run_record, placement = run_records[index], placements[index]
    local is_leased = placement and run_record and holds_lease(run_record, completed.tokens[index])
    -- @guard redis-next-in-partition-checks-lease
    if not is_leased then return end
    if completed.is_retained and not RunningRecord.is_valid(run_record) then return end
    local partition = Placement.partition(placement)
    if not string.find(partition_list, ',' .. Partition.hex_number(partition), 1, true) then return end

    local range_start, range_end = '[' .. partition, '(' .. partition .. SortsAfter.ALL
    local first_two = redis.call('ZRANGEBYLEX', Key.partition_queues, range_start, range_end, 'LIMIT', '0', '2')
    local head, next_job = first_two[1], first_two[2]
    if head ~= Placement.member_prefix(placement) .. id then return end
    members[index] = head
    if next_job then next_ids[#next_ids + 1] = PartitionMember.id(next_job) end
  end
  return members, next_ids
end

-- Prepares the writes that lease these jobs. Returns nil unless each job is on its first attempt, has no deadline or
-- run time, and has one of the types in `type_list` (a name per line, or no names for all types).
local function prepare_leases(ids, type_list)
  if #ids > 0 and has_any_field(Key.runs, ids) then return nil end
  local definitions, run_fields, lease_members = read_definitions(ids), {}, {}
  local expires_at = Format.integer(now + lease_ms)
  local epoch, started, updated = Format.integer(now_us), now_text, now_text
  for index, id in ipairs(ids) do
    -- These fields are nil if the job has a deadline or a run time. `type_line` ends with a newline.
    local created, sequence, type_line = Definition.fields_if_default(definitions[index] or '')
    if not created then return nil end
    if type_list ~= '\n' and not string.find(type_list, '\n' .. type_line, 1, true) then return nil end
    -- The `RunRecord` of attempt 1, with 0 crashes. The job's run time is its creation time.
    local run_record = RunState.RUNNING .. Token.of(epoch, worker, nonce, ordinal + index - 1)
      .. '|1|0|' .. sequence .. '|' .. started .. ',' .. updated .. ',' .. created
    Pairs.set(run_fields, index, id, run_record)
    Pairs.set(lease_members, index, expires_at, id)
  end
  return { ids = ids, definitions = definitions, run_fields = run_fields, lease_members = lease_members }
end

-- Redis does not roll back a failed script, so this checks the key types and the permissions before the first write.
local function can_write(is_retained)
  AssertType.sorted_set(Key.waiting_index)
  if is_retained then
    AssertType.sorted_set(Key.completed)
    AssertType.sorted_set(Key.job_expiry)
    AssertType.sorted_set(Key.output_expiry)
    AssertType.hash(Key.outputs)
  end
  for _, command in ipairs({ 'HSET', 'ZADD', 'ZREM' }) do
    -- Redis 8.6 and later check the argument count, hence the padding.
    if not redis.acl_check_cmd(command, Key.meta, '0', '0') then return false end
  end
  return true
end

local function complete_and_lease(completed, completed_members, claimed)
  -- Redis stores a small sorted set as a list that each command scans, so remove the old leases first. For a large set
  -- remove them last, because an emptied set falls back to the list encoding.
  local has_few_leases = redis.call('ZCARD', Key.leases) <= 128 -- the default of zset-max-listpack-entries
  if completed.is_retained then
    -- Defines `ack_retained`. It is included here, so that the other branch does not pay for creating its functions.
--@include jobs/ack/ack_retained
    ack_retained(args_read, {}) -- every lease was checked, so the ack codes are known
  else
    redis.call('HDEL', Key.definitions, unpack(completed.ids))
    redis.call('HDEL', Key.runs, unpack(completed.ids))
    redis.call('HDEL', Key.placements, unpack(completed.ids))
  end
  redis.call('ZREM', Key.partition_queues, unpack(completed_members))
  if has_few_leases then redis.call('ZREM', Key.leases, unpack(completed.ids)) end
  if #claimed.ids > 0 then
    redis.call('HSET', Key.runs, unpack(claimed.run_fields))
    redis.call('ZREM', Key.waiting_index, unpack(claimed.ids))
    redis.call('ZADD', Key.leases, unpack(claimed.lease_members))
  end
  if not has_few_leases then redis.call('ZREM', Key.leases, unpack(completed.ids)) end
end

-- Returns the reply, or nil if the general script must run.
local function try_fast_path()
  local completed = read_completions()
  -- `limit` is a count, then `,<hex number>` per partition of the worker, then `\n<name>` per job type.
  local max_jobs, partition_list, type_list = string.match(limit, '^(%d+)([,%x]*)(.*)$')
  if not completed or not max_jobs or has_other_work(completed.ids) then return nil end

  local pause, limits, is_repartitioning, awaited_until, has_dependencies = unpack(redis.call(
    'HMGET', Key.meta, Meta.PAUSE, Meta.LIMITS, Meta.OLD_GENERATION, Meta.AWAITED_UNTIL, Meta.HAS_DEPENDENCIES
  ))
  if pause or limits or is_repartitioning or has_dependencies then return nil end

  local completed_members, next_ids = find_next_jobs(completed, partition_list)
  if not completed_members or #next_ids > tonumber(max_jobs) then return nil end
  if not completed.is_retained and has_optional_data(completed.ids) then return nil end
  local claimed = prepare_leases(next_ids, type_list .. '\n')
  if not claimed or not can_write(completed.is_retained) then return nil end

  complete_and_lease(completed, completed_members, claimed)
  local ack_codes = string.rep(AckCode.APPLIED, #completed.ids)
  local flags = (tonumber(awaited_until) or 0) > now and ClaimFlag.RESULTS_AWAITED or ''
  -- The empty values are the next due time, the previous runs and the retry settings.
  return { ack_codes, Format.integer(now_us), flags, '', claimed.ids, claimed.definitions, {}, {} }
end

local reply = try_fast_path()
if reply then return reply end
