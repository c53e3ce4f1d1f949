-- The fast path of job_ack_and_claim on a topic, whose arguments it reads. It handles the usual case: the heads (first
-- jobs) of some partitions have completed, and the next job of each starts. It needs a third of the commands of the
-- general script. In every other case it changes nothing, and the general script runs.
--@include jobs/claim/read_definitions jobs/lease/lease_token

-- Returns whether the hash has a field for any of these ids.
local function has_any_field(hash, ids)
  for _, value in ipairs(redis.call('HMGET', hash, unpack(ids))) do
    if value then return true end
  end
  return false
end

-- Returns these jobs' members of `Key.partition_queues`, and the ids of the jobs that follow them. Returns nil unless
-- every job is a head, is leased under its token, and is in a partition that the claim names.
local function find_next_jobs(ids, tokens, claimed_partitions, is_retained)
  local run_records = redis.call('HMGET', Key.runs, unpack(ids))
  local placements = redis.call('HMGET', Key.placements, unpack(ids))
  local members, next_ids = {}, {}
  for index, id in ipairs(ids) do
    local run_record, placement = run_records[index], placements[index]
    local is_leased = placement and run_record and holds_lease(run_record, tokens[index])
    -- @guard redis-next-in-partition-checks-lease
    if not is_leased then return end
    if is_retained and not RunningRecord.is_valid(run_record) then return end
    local partition = Placement.partition(placement)
    if not string.find(claimed_partitions, Partition.hex_number(partition) .. ',', 1, true) then return end
    local first_two = redis.call(
      'ZRANGEBYLEX', Key.partition_queues, '[' .. partition, '(' .. partition .. SortsAfter.ALL, 'LIMIT', '0', '2'
    )
    members[index] = Placement.member_prefix(placement) .. id
    if first_two[1] ~= members[index] then return end
    if first_two[2] then next_ids[#next_ids + 1] = PartitionMember.id(first_two[2]) end
  end
  return members, next_ids
end

-- Builds the first runs and the leases of the next jobs. Returns nil unless every job has a type that the claim covers,
-- and no priority, deadline or run time.
local function build_leases(ids, definitions, type_names)
  local run_fields, lease_members = {}, {}
  local expires_at = Format.integer(now + lease_ms)
  local record_prefix = RunState.RUNNING .. Format.integer(now_us) .. ':' .. worker .. ':' .. nonce .. '.'
  local times_text = '|' .. now_text .. ',' .. now_text .. ','
  for index, id in ipairs(ids) do
    local created, sequence, type_line = Definition.fields_if_default(definitions[index] or '')
    if not created then return end
    local covers_all_types = type_names == '\n'
    if not covers_all_types and not string.find(type_names, '\n' .. type_line, 1, true) then return end
    local pair_end = index * 2
    run_fields[pair_end - 1] = id
    run_fields[pair_end] = record_prefix .. (ordinal + index - 1) .. RunRecord.FIRST_ATTEMPT_COUNTS .. sequence
      .. times_text .. created
    lease_members[pair_end - 1], lease_members[pair_end] = expires_at, id
  end
  return run_fields, lease_members
end

-- Returns the ids and tokens of the completed jobs. Returns nil unless all acks are completions with the same
-- retention.
local function read_completions()
  local ids, tokens = {}, {}
  local first_arg = args_read + 1
  local args_per_ack = ArgCount.UNRETAINED_ACK
  local count = tonumber(unretained_count)
  if update_count ~= '0' or other_count ~= '0' then return end
  -- The header of a retained group ends with its number of jobs.
  if retained_groups == '1' and count == 0 then
    first_arg, args_per_ack = args_read + (ArgCount.GROUP_HEADER + 1), ArgCount.RETAINED_ACK
    count = tonumber(ARGV[args_read + ArgCount.GROUP_HEADER])
  end
  -- This path does not split commands into chunks, so it leaves very large batches to the general script.
  if not count or count == 0 or count > 999 or #ARGV ~= first_arg + count * args_per_ack - 1 then return end
  if retained_groups ~= '0' and args_per_ack == ArgCount.UNRETAINED_ACK then return end
  for index = 1, count do
    local arg_index = first_arg + index * args_per_ack - args_per_ack
    ids[index], tokens[index] = ARGV[arg_index], ARGV[arg_index + 1]
  end
  return ids, tokens
end

-- Returns whether any of these jobs has data outside `Key.definitions`, `Key.runs` and `Key.placements`.
local function has_extra_data(ids)
  if
    redis.call(
      'EXISTS', Key.failures, Key.retry_settings, Key.history, Key.outputs, Key.progress, Key.logs,
      Key.idempotency_keys, Key.concurrency_keys, Key.step_index
    ) == 0
  then
    return false
  end
  -- The loop is skipped if no job has checkpoints or live output.
  for _, id in ipairs(redis.call('EXISTS', Key.step_index) == 1 and ids or {}) do
    if has_any_field(Key.steps, { StepField.HEADER .. id, StepField.OUTPUT_HEADER .. ' ' .. id }) then return true end
  end
  for _, hash in ipairs({
    Key.failures, Key.retry_settings, Key.history, Key.outputs, Key.progress, Key.logs, Key.idempotency_keys,
    Key.concurrency_keys,
  }) do
    if has_any_field(hash, ids) then return true end
  end
  return false
end

-- The include is inside the function, so that unretained completions do not pay for it.
local function retain_heads()
--@include jobs/ack/ack_retained
  ack_retained()
end

-- Returns the reply, or nil if the general script must run. topics/claim_heads.lua describes the format of `limit`.
local function next_heads()
  local ids, tokens = read_completions()
  local max_jobs, claimed_partitions, type_names = string.match(limit, '^(%d+)([,%x]*)(.*)$')
  if not ids or not max_jobs then return end
  local key_count =
    redis.call('EXISTS', Key.dedupe, Key.heads, Key.scheduled, Key.retrying, Key.deadlines, Key.parked, Key.steps)
  if key_count > 0 then
    if key_count > redis.call('EXISTS', Key.steps) then return end
    -- Only the general script reports unread signals.
    local header_fields = {}
    for index, id in ipairs(ids) do
      header_fields[index] = StepField.HEADER .. id
    end
    if has_any_field(Key.steps, header_fields) then return end
  end
  local pause, limits_text, previous_generation, awaited_until, has_dependencies = unpack(redis.call(
    'HMGET', Key.meta, Meta.PAUSE, Meta.LIMITS, Meta.OLD_GENERATION, Meta.AWAITED_UNTIL, Meta.HAS_DEPENDENCIES
  ))
  if pause or limits_text or previous_generation or has_dependencies then return end

  local is_retained = retained_groups == '1'
  local members, next_ids = find_next_jobs(ids, tokens, claimed_partitions .. ',', is_retained)
  if not members or #next_ids > tonumber(max_jobs) then return end
  -- `build_leases` handles only first attempts.
  if #next_ids > 0 and has_any_field(Key.runs, next_ids) then return end
  if not is_retained and has_extra_data(ids) then return end
  local definitions = read_definitions(next_ids)
  local run_fields, lease_members = build_leases(next_ids, definitions, type_names .. '\n')
  if not run_fields then return end

  -- Check the key types before the first write.
  for _, set in
    ipairs(
      is_retained and { Key.waiting_index, Key.completed, Key.job_expiry, Key.output_expiry } or { Key.waiting_index }
    )
  do
    AssertType.sorted_set(set)
  end
  if is_retained then AssertType.hash(Key.outputs) end
  -- Redis stores a small sorted set as a list that each command scans, so remove the old leases first. For a large set
  -- remove them last, because an emptied set falls back to the list encoding.
  local is_small = redis.call('ZCARD', Key.leases) <= 128 -- the default of zset-max-listpack-entries
  -- Redis 8.6 and later check the argument count, hence the padding.
  for _, command in ipairs({ 'HSET', 'ZADD', 'ZREM' }) do
    if not redis.acl_check_cmd(command, Key.meta, '0', '0') then return end
  end

  if is_retained then
    retain_heads()
  else
    for _, hash in ipairs({ Key.definitions, Key.runs, Key.placements }) do
      redis.call('HDEL', hash, unpack(ids))
    end
  end
  redis.call('ZREM', Key.partition_queues, unpack(members))
  if is_small then redis.call('ZREM', Key.leases, unpack(ids)) end
  if #next_ids > 0 then
    redis.call('HSET', Key.runs, unpack(run_fields))
    redis.call('ZREM', Key.waiting_index, unpack(next_ids))
    redis.call('ZADD', Key.leases, unpack(lease_members))
  end
  if not is_small then redis.call('ZREM', Key.leases, unpack(ids)) end
  local flags = (tonumber(awaited_until or 0) or 0) > now and ClaimFlag.RESULTS_AWAITED or ''
  return { string.rep(AckCode.APPLIED, #ids), Format.integer(now_us), flags, '', next_ids, definitions, {}, {} }
end

local reply = next_heads()
if reply then return reply end
