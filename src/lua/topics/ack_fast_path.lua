--@include lib/running_record_tail
--@include jobs/claim/read_definitions
--@include jobs/lease/lease_token
-- The fast path of ack-and-claim on a topic: heads have completed, and the next job of each partition starts. It needs
-- a third of the commands of the general script. In every other case it changes nothing and falls through.
-- topics/partition_queue.lua describes heads, and the layouts of `line` and `places`.

-- Returns whether the hash has a field for any of these ids.
local function has_any_field(hash, ids)
  for _, value in ipairs(redis.call('HMGET', hash, unpack(ids))) do
    if value then return true end
  end
  return false
end

-- Returns these jobs' members of `line`, and the ids of the jobs that follow them. Returns nil unless every job is a
-- head, is leased under its token, and is in a partition that the claim names.
local function find_next_jobs(ids, tokens, claimed_partitions, tail_pattern)
  local run_texts, placements = redis.call('HMGET', run, unpack(ids)), redis.call('HMGET', places, unpack(ids))
  local members, next_ids = {}, {}
  for index, id in ipairs(ids) do
    local run_text, placement = run_texts[index], placements[index]
    local is_leased = placement and run_text and holds_lease(run_text, tokens[index])
    -- @guard redis-next-in-partition-checks-lease
    if not is_leased then return end
    if tail_pattern and not string.find(run_text, tail_pattern, -57) then return end
    local partition = string.sub(placement, 1, 3)
    if not string.find(claimed_partitions, string.sub(partition, 2) .. ',', 1, true) then return end
    local first_two = redis.call('ZRANGEBYLEX', line, '[' .. partition, '(' .. partition .. '~', 'LIMIT', '0', '2')
    members[index] = string.sub(placement, 1, 31) .. id
    if first_two[1] ~= members[index] then return end
    if first_two[2] then next_ids[#next_ids + 1] = string.sub(first_two[2], 32) end
  end
  return members, next_ids
end

-- Builds the first runs and the leases of the next jobs. Returns nil unless every job has a type that the claim covers,
-- and no priority, deadline or run time.
local function build_leases(ids, definitions, type_names)
  local run_fields, lease_members, expires_at = {}, {}, string.format('%.0f', now + lease_ms)
  local record_prefix = 'R' .. string.format('%.0f', now_us) .. ':' .. worker .. ':' .. nonce .. '.'
  local times_text = '|' .. now_text .. ',' .. now_text .. ','
  for index, id in ipairs(ids) do
    -- Matches only a definition with priority 0, no deadline and no run time (see lib/job_record.lua).
    local created, sequence, type_line = string.match(definitions[index] or '', '^(%d+) (%d+) 0  \n([^\n]*\n)')
    if not created then return end
    local covers_all_types = type_names == '\n'
    if not covers_all_types and not string.find(type_names, '\n' .. type_line, 1, true) then return end
    local pair_end = index * 2
    run_fields[pair_end - 1] = id
    run_fields[pair_end] = record_prefix .. (ordinal + index - 1) .. '|1|0|' .. sequence .. times_text .. created
    lease_members[pair_end - 1], lease_members[pair_end] = expires_at, id
  end
  return run_fields, lease_members
end

-- Returns the ids and tokens of the completed jobs. Returns nil unless all acks are completions with the same
-- retention.
local function read_completions()
  local ids, tokens, first_arg, args_per_ack, count = {}, {}, args_read + 1, 2, tonumber(unretained_count)
  if update_count ~= '0' or other_count ~= '0' then return end
  -- A retained group has three arguments, the last of which is its size, and then four per job.
  if retained_groups == '1' and count == 0 then
    first_arg, args_per_ack, count = args_read + 4, 4, tonumber(ARGV[args_read + 3])
  end
  if not count or count == 0 or count > 999 or #ARGV ~= first_arg + count * args_per_ack - 1 then return end
  if retained_groups ~= '0' and args_per_ack == 2 then return end
  for index = 1, count do
    local arg_index = first_arg + index * args_per_ack - args_per_ack
    ids[index], tokens[index] = ARGV[arg_index], ARGV[arg_index + 1]
  end
  return ids, tokens
end

-- Returns whether any of these jobs has data outside `defs`, `run` and `places`.
local function has_extra_data(ids)
  if redis.call('EXISTS', failures, terms, history, outputs, progress, logs, keyed, concurrency, stepped) == 0 then
    return false
  end
  for _, id in ipairs(redis.call('EXISTS', stepped) == 1 and ids or {}) do
    -- These are the headers of the job's checkpoints and of its live output.
    if has_any_field(steps, { 'h ' .. id, 'o ' .. id }) then return true end
  end
  for _, hash in ipairs({ failures, terms, history, outputs, progress, logs, keyed, concurrency }) do
    if has_any_field(hash, ids) then return true end
  end
  return false
end

local function retain_heads()
--@include jobs/ack/ack_retained
  ack_retained()
end

-- Returns the reply, or nil if the general script must run. topics/claim_heads.lua describes the format of `limit`.
local function next_heads()
  local ids, tokens = read_completions()
  local max_jobs, claimed_partitions, type_names = string.match(limit, '^(%d+)([,%x]*)(.*)$')
  if not ids or not max_jobs then return end
  if redis.call('EXISTS', dedupe, heads, scheduled, retrying, deadlines, parked) > 0 then return end
  local pause, limits_text, previous_generation, waited_until, has_dependencies =
    unpack(redis.call('HMGET', meta, 'paused', 'limits', 'before', 'waited', 'linked'))
  if pause or limits_text or previous_generation or has_dependencies then return end
  local is_retained = retained_groups == '1'
  local members, next_ids = find_next_jobs(ids, tokens, claimed_partitions .. ',', is_retained and RUNNING_RECORD_TAIL)
  if not members or #next_ids > tonumber(max_jobs) then return end
  -- `build_leases` handles only first attempts.
  if #next_ids > 0 and has_any_field(run, next_ids) then return end
  if not is_retained and has_extra_data(ids) then return end
  local definitions = read_definitions(next_ids)
  local run_fields, lease_members = build_leases(next_ids, definitions, type_names .. '\n')
  if not run_fields then return end
  -- Check the key types before the first write.
  for _, set in ipairs(is_retained and { aside, completed, keep, keep_outputs } or { aside }) do
    redis.call('ZCARD', set)
  end
  if is_retained then redis.call('HLEN', outputs) end
  -- Redis stores a small sorted set as a list that each command scans, so remove the old leases first. For a large set
  -- remove them last, because an emptied set falls back to the list encoding.
  local is_small = redis.call('ZCARD', leases) <= 128
  -- Redis 8.6 and later check the argument count, hence the padding.
  for _, command in ipairs({ 'HSET', 'ZADD', 'ZREM' }) do
    if not redis.acl_check_cmd(command, meta, '0', '0') then return end
  end
  if is_retained then
    retain_heads()
  else
    for _, hash in ipairs({ defs, run, places }) do
      redis.call('HDEL', hash, unpack(ids))
    end
  end
  redis.call('ZREM', line, unpack(members))
  if is_small then redis.call('ZREM', leases, unpack(ids)) end
  if #next_ids > 0 then
    redis.call('HSET', run, unpack(run_fields))
    redis.call('ZREM', aside, unpack(next_ids))
    redis.call('ZADD', leases, unpack(lease_members))
  end
  if not is_small then redis.call('ZREM', leases, unpack(ids)) end
  local flags = (tonumber(waited_until or 0) or 0) > now and 'w' or ''
  return { string.rep('a', #ids), string.format('%.0f', now_us), flags, '', next_ids, definitions, {}, {} }
end

local reply = next_heads()
if reply then return reply end
