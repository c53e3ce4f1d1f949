-- Wraps an enqueue script for a batch in which some jobs have parents (jobs that they wait for) or children. It runs
-- the script, and then stores the dependencies of the jobs that were created. Small graphs within the batch are stored
-- inline, in the records of their jobs. Other dependencies go into `Key.children` and `Key.pending_parents`.
--
-- After the script's own arguments comes one argument per job with dependencies, and then the number of those jobs.
--@include lib/now dependencies/parent_record dependencies/child_record

local script_args = {}
for index = 1, #ARGV - 1 - ARGV[#ARGV] do
  script_args[index] = ARGV[index]
end

-- The loader inserts the script here. The parameter hides the global, so the script sees only its own arguments.
local function run_wrapped(ARGV)
--@script
end

local INLINE_CHILDREN_MAX, INLINE_PARENTS_MAX = 5, 10
local FIRST_POLL_AT = Format.integer(now + 2000) -- the shortest backoff of dependency_due.lua
-- Two sets of job ids.
local is_created, has_inline_children = {}, {}
-- The arguments of the writes at the end, by key.
local writes = { blocked_children = {}, parents = {}, parent_polls = {}, pending_parents = {}, children = {} }

-- Decodes an argument from `dependencyArguments` in backends/redis/dependencies/dependencies.ts.
local function parse_dependencies(argument)
  local short_position, only_child = DependencyArg.short_fields(argument)
  if only_child then
    return { position = tonumber(short_position), replayed = '', parents = '', children = only_child }
  end
  local position, policy, priority_and_timing, replayed, parents, children = DependencyArg.fields(argument)
  return {
    position = tonumber(position), -- in the batch
    policy = policy, -- an `OnParentFailure`
    priority_and_timing = priority_and_timing, -- applies once the parents have finished
    replayed = replayed, -- if the job is a replay, the id of the job that it runs again
    parents = parents, -- an `IdList`, in which ids of this queue omit the queue name
    children = children, -- the same
  }
end

local function with_queue_name(id)
  return string.find(id, '/', 1, true) and id or full_id(id)
end

-- Returns whether the list has at most `count_max` ids, all of which are in the set.
local function are_all_in(id_set, id_list, count_max)
  if not string.find(id_list, ' ', 1, true) then return id_set[id_list] end
  local count = 0
  for id in IdList.each(id_list) do
    if not id_set[id] then return false end
    count = count + 1
  end
  return count <= count_max
end

local function store_as_child(id, job, sequence)
  local record = ChildRecord.new(job.policy, job.priority_and_timing)
  if are_all_in(has_inline_children, job.parents, INLINE_PARENTS_MAX) then
    record = record .. ' ' .. Format.sequence(sequence) .. ' ' .. job.parents
  else
    for parent in IdList.each(job.parents) do
      add_pair(writes.pending_parents, '0', ParentMember.of(id, with_queue_name(parent)))
    end
  end
  add_pair(writes.blocked_children, id, record)
  add_pair(writes.parent_polls, FIRST_POLL_AT, id)
end

local function store_as_parent(id, job)
  local record = ParentRecord.UNFINISHED .. job.replayed
  if are_all_in(is_created, job.children, INLINE_CHILDREN_MAX) then
    has_inline_children[id] = true
    record = record .. ' ' .. job.children
  else
    for child in IdList.each(job.children) do
      add_pair(writes.children, '0', id .. ChildStatus.UNNOTIFIED .. with_queue_name(child))
    end
  end
  add_pair(writes.parents, id, record)
end

-- Takes the script's `EnqueueCode` letters, one per job. Returns them with STORED_WITH_PARENTS for each job whose
-- parents were all created by this call.
local function store_dependencies(jobs, codes)
  -- Concurrent replays can put one id into a batch twice, so only the position says which entry was created.
  local created_id_at, new_code_at = {}, {}
  for position in string.gmatch(codes, '()' .. CodePattern.JOB_CREATED) do
    local id = EnqueueArgs.id(script_args, position)
    created_id_at[position], is_created[id] = id, true
  end
  -- The script took one sequence number per job. The modulo removes the flags that the counter also holds.
  local sequence_before = redis.call('HGET', Key.meta, Meta.SEQUENCE) % Sequence.RATE_LIMITER_FLAG - #codes
  for _, job in ipairs(jobs) do
    local id = created_id_at[job.position]
    if id and job.parents ~= '' then
      store_as_child(id, job, sequence_before + job.position)
      local has_new_parents_only = are_all_in(is_created, job.parents, math.huge)
      if has_new_parents_only then new_code_at[job.position] = EnqueueCode.STORED_WITH_PARENTS end
    end
    if id and job.children ~= '' then
      store_as_parent(id, job)
    elseif id and job.replayed ~= '' then
      add_pair(writes.parents, id, ParentRecord.CHILDLESS .. job.replayed)
    end
  end
  batch_write('HSET', Key.blocked_children, writes.blocked_children)
  batch_write('HSET', Key.parents, writes.parents)
  batch_write('ZADD', Key.parent_polls, writes.parent_polls)
  batch_write('ZADD', Key.pending_parents, writes.pending_parents)
  batch_write('ZADD', Key.children, writes.children)
  return (string.gsub(codes, '().', new_code_at)) -- looks up each letter by its position
end

-- A trigger is a child that is not a job, such as a hook.
local function add_trigger(id, trigger)
  local parent = parse_parent(redis.call('HGET', Key.parents, id))
  index_children(id, parent)
  set_flag(parent, ParentFlag.HAS_CHILDREN)
  save_parent(id, parent)
  redis.call('ZADD', Key.children, 0, id .. ChildStatus.UNNOTIFIED .. trigger)
end

-- A debounced job that was merged into an existing job passes its triggers on to that job. `owner_ids` has the existing
-- job for each DEDUPLICATED code.
local function pass_on_triggers(jobs, codes, owner_ids)
  local merged_into, next_position = {}, string.gmatch(codes, '()' .. EnqueueCode.DEDUPLICATED)
  for _, owner_id in ipairs(owner_ids) do
    local position = next_position()
    local is_debounced = string.find(EnqueueArgs.spec(script_args, position), CodePattern.DEBOUNCED_SPEC)
    if is_debounced then merged_into[position] = owner_id end
  end
  for _, job in ipairs(jobs) do
    if merged_into[job.position] then
      for child in IdList.each(job.children) do
        if ChildMember.is_trigger_id(child) then add_trigger(merged_into[job.position], child) end
      end
    end
  end
end

local reply = run_wrapped(script_args)
if reply.err then return reply end
local jobs = {}
for arg_index = #script_args + 1, #ARGV - 1 do
  jobs[#jobs + 1] = parse_dependencies(ARGV[arg_index])
end
reply[ReplyIndex.CODES] = store_dependencies(jobs, reply[ReplyIndex.CODES])
pass_on_triggers(jobs, reply[ReplyIndex.CODES], reply[ReplyIndex.OWNER_IDS])
redis.call('HSET', Key.meta, Meta.HAS_DEPENDENCIES, 1)
return reply
