-- Wraps an enqueue script for a batch in which some jobs have dependencies. It runs the script, and then stores the
-- dependencies of the jobs that were created. Small graphs within the batch are stored inline (see parent_record.lua).
--
-- After the script's own arguments comes one string per such job, and then the number of these strings. A string is
-- `<position> <OnParentFailure or -> <priority> <delay> <run_at or -> <replayed id>|<parents>|<children>`. Ids of this
-- queue omit the queue name. A job that only has one child uses the short form `<position>|<child>`.
--
-- A job's code in the reply becomes STORED_WITH_PARENTS if this call stored all of its parents.
--@include lib/now dependencies/parent_record dependencies/child_record

local INLINE_CHILDREN_MAX, INLINE_PARENTS_MAX = 5, 10
local DEPENDENCIES = '^(%d+) (%S) (%S+) (%S+) (%S+) ([^|]*)|([^|]*)|(.*)$'
local all_args, job_args = ARGV, {}
for index = 1, #all_args - 1 - all_args[#all_args] do
  job_args[index] = all_args[index]
end

-- The arguments of the writes at the end.
local child_records, poll_members, pending_members, new_children, parent_records = {}, {}, {}, {}, {}
-- By id: whether this call created the job, and whether its children are inline, that is, listed in its own record.
local is_stored, is_inline = {}, {}
-- The reply's codes are rebuilt in pieces. `next_code` is the position of the first code that is not copied yet.
local codes, next_code = {}, 1
local first_poll = Format.integer(now + 2000) -- the shortest backoff of dependency_due.lua

-- Returns the number of ids in the space-separated list if all of them are in `known`, or else nil.
local function count_known(ids, known)
  local count = 0
  for id in string.gmatch(ids, '%S+') do
    if not known[id] then return end
    count = count + 1
  end
  return count
end

local function full_id(id)
  return string.find(id, '/', 1, true) and id or queue .. '/' .. id
end

-- Collects the writes for one job's dependencies. `sequence` is the last number before this batch.
local function store_dependencies(argument, script_codes, sequence)
  local short_position, only_child = string.match(argument, '^(%d+)|(.+)$')
  -- One call can carry the same id twice, from concurrent replays. Only the entry that was stored gets dependencies.
  if
    not string.find(
      script_codes, '^' .. CodePattern.JOB_CREATED, tonumber(short_position or string.match(argument, '^%d+'))
    )
  then
    return
  end
  if short_position and is_stored[only_child] then
    is_inline[EnqueueArgs.id(job_args, short_position)] = true
    return add_pair(
      parent_records, EnqueueArgs.id(job_args, short_position), ParentRecord.UNFINISHED .. ' ' .. only_child
    )
  end
  if short_position and ChildMember.is_trigger_id(only_child) then
    -- The only child is a trigger, such as a hook, and not a job. A trigger is never inline.
    local id = EnqueueArgs.id(job_args, short_position)
    add_pair(new_children, '0', id .. ChildStatus.UNNOTIFIED .. only_child)
    return add_pair(parent_records, id, ParentRecord.UNFINISHED)
  end

  -- Expand any other short form to the full form, with defaults.
  if short_position then argument = short_position .. ' - 0 0 - ||' .. only_child end
  local position, policy, priority, delay, run_at, replayed, parent_ids, child_ids =
    string.match(argument, DEPENDENCIES)
  local id = EnqueueArgs.id(job_args, position)
  if parent_ids ~= '' then
    -- A new `ChildRecord` has made no polls, and has no missing parent.
    local child_record = '0 ' .. policy .. ' - ' .. priority .. ' ' .. delay .. ' ' .. run_at
    local count = count_known(parent_ids, is_stored)
    if count then
      codes[#codes + 1] = string.sub(script_codes, next_code, position - 1) .. EnqueueCode.STORED_WITH_PARENTS
      next_code = position + 1
    end
    if count and count <= INLINE_PARENTS_MAX and count_known(parent_ids, is_inline) then
      child_record = child_record .. ' ' .. Format.sequence(sequence + position) .. ' ' .. parent_ids
    else
      for parent in string.gmatch(parent_ids, '%S+') do
        add_pair(pending_members, 0, id .. ' ' .. full_id(parent))
      end
    end
    add_pair(child_records, id, child_record)
    add_pair(poll_members, first_poll, id)
  end
  if child_ids ~= '' then
    is_inline[id] = (count_known(child_ids, is_stored) or INLINE_CHILDREN_MAX + 1) <= INLINE_CHILDREN_MAX
    if not is_inline[id] then
      for child in string.gmatch(child_ids, '%S+') do
        add_pair(new_children, 0, id .. ChildStatus.UNNOTIFIED .. full_id(child))
      end
    end
    add_pair(parent_records, id, ParentRecord.UNFINISHED .. replayed .. (is_inline[id] and ' ' .. child_ids or ''))
  elseif replayed ~= '' then
    add_pair(parent_records, id, ParentRecord.CHILDLESS .. replayed)
  end
end

-- A debounced job that was merged into another job passes its triggers on to that job.
local function add_merged_triggers(reply)
  local owner_at, owner_count = {}, 0
  for position in string.gmatch(reply[ReplyIndex.CODES], '()' .. EnqueueCode.DEDUPLICATED) do
    owner_count = owner_count + 1
    if string.find(EnqueueArgs.spec(job_args, position), CodePattern.DEBOUNCED_SPEC) then
      owner_at[position] = reply[ReplyIndex.OWNER_IDS][owner_count]
    end
  end
  if not next(owner_at) then return end
  for arg_index = #job_args + 1, #all_args - 1 do
    local position, child_ids = string.match(all_args[arg_index], '^(%d+).*|([^|]*)$')
    local id = owner_at[tonumber(position)]
    for trigger in string.gmatch(id and ' ' .. child_ids or '', ' (' .. ChildMember.TRIGGER_PREFIX .. '%S+)') do
      local parent = parse_parent(redis.call('HGET', Key.parents, id))
      index_children(id, parent)
      set_flag(parent, ParentFlag.HAS_CHILDREN)
      save_parent(id, parent)
      redis.call('ZADD', Key.children, 0, id .. ChildStatus.UNNOTIFIED .. trigger)
    end
  end
end

local function run_wrapped()
  local ARGV = job_args
--@script
end
local reply = run_wrapped()
if reply.err then return reply end

for position in string.gmatch(reply[ReplyIndex.CODES], '()' .. CodePattern.JOB_CREATED) do
  is_stored[EnqueueArgs.id(job_args, position)] = true
end
-- The sequence before the first job of this call, without the counter's flags.
local sequence = redis.call('HGET', Key.meta, Meta.SEQUENCE) % Sequence.RATE_LIMITER_FLAG - #reply[ReplyIndex.CODES]
for arg_index = #job_args + 1, #all_args - 1 do
  store_dependencies(all_args[arg_index], reply[ReplyIndex.CODES], sequence)
end
reply[ReplyIndex.CODES] = table.concat(codes) .. string.sub(reply[ReplyIndex.CODES], next_code)

batch_write('HSET', Key.blocked_children, child_records)
batch_write('HSET', Key.parents, parent_records)
for key, list in pairs({
  [Key.parent_polls] = poll_members,
  [Key.pending_parents] = pending_members,
  [Key.children] = new_children,
}) do
  batch_write('ZADD', key, list)
end
add_merged_triggers(reply)
redis.call('HSET', Key.meta, Meta.HAS_DEPENDENCIES, 1)
return reply
