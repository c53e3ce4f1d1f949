--@include lib/now
--@include dependencies/parent_record
--@include dependencies/child_record
-- Wraps an enqueue script for a batch in which some jobs have dependencies.
--
-- After the script's own arguments comes one string per such job, and then the number of these strings. A string is
-- `<position> <policy or -> <priority> <delay> <run_at or -> <replayed id>|<parents>|<children>`. Ids of this queue
-- omit the queue name. A job that only has one child uses the short form `<position>|<child>`.
--
-- A job's letter in the reply becomes h if this call stored all of its parents, since none of them can have finished.
local INLINE_CHILDREN_MAX, INLINE_PARENTS_MAX = 5, 10
local DEPENDENCIES = '^(%d+) (%S) (%S+) (%S+) (%S+) ([^|]*)|([^|]*)|(.*)$'
local all_args, job_args = ARGV, {}
for index = 1, #all_args - 1 - all_args[#all_args] do
  job_args[index] = all_args[index]
end

-- The arguments of the writes at the end.
local wait_entries, polling, open_members, child_entries, records = {}, {}, {}, {}, {}
local is_stored, is_inline = {}, {}
-- The reply's letters are rebuilt in pieces. `next_letter` is the position of the first letter that is not copied yet.
local letters, next_letter = {}, 1
local first_poll = string.format('%.0f', now + 2000)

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

local function store_dependencies(text, reply, sequence)
  local short_position, only_child = string.match(text, '^(%d+)|(.+)$')
  -- One call can carry the same id twice, from concurrent replays. Only the entry that was stored gets dependencies.
  -- Its letter in the reply is q (queued), s (scheduled) or f (follow-up).
  if not string.find(reply, '^[qsf]', tonumber(short_position or string.match(text, '^%d+'))) then return end
  if short_position and is_stored[only_child] then
    is_inline[job_args[short_position * 3 - 2]] = true
    -- The parent record: unfinished (-), has children (n), no checks, not a replay, and one inline child.
    return add(records, job_args[short_position * 3 - 2], '-n 0  ' .. only_child)
  end
  if short_position and string.find(only_child, '^~') then
    -- The only child is a trigger, which is never inline.
    local id = job_args[short_position * 3 - 2]
    add(child_entries, '0', id .. ' a' .. only_child)
    return add(records, id, '-n 0 ')
  end
  if short_position then text = short_position .. ' - 0 0 - ||' .. only_child end
  local position, policy, priority, delay, run_at, replayed, parent_ids, child_ids = string.match(text, DEPENDENCIES)
  local id = job_args[position * 3 - 2]
  if parent_ids ~= '' then
    -- See child_record.lua for the fields.
    local waiting = '0 ' .. policy .. ' - ' .. priority .. ' ' .. delay .. ' ' .. run_at
    local count = count_known(parent_ids, is_stored)
    if count then
      letters[#letters + 1] = string.sub(reply, next_letter, position - 1) .. 'h'
      next_letter = position + 1
    end
    if count and count <= INLINE_PARENTS_MAX and count_known(parent_ids, is_inline) then
      waiting = waiting .. ' ' .. string.format('%014.0f', sequence + position) .. ' ' .. parent_ids
    else
      for parent in string.gmatch(parent_ids, '%S+') do
        add(open_members, 0, id .. ' ' .. full_id(parent))
      end
    end
    add(wait_entries, id, waiting)
    add(polling, first_poll, id)
  end
  if child_ids ~= '' then
    is_inline[id] = (count_known(child_ids, is_stored) or INLINE_CHILDREN_MAX + 1) <= INLINE_CHILDREN_MAX
    if not is_inline[id] then
      for child in string.gmatch(child_ids, '%S+') do
        add(child_entries, 0, id .. ' a' .. full_id(child))
      end
    end
    add(records, id, '-n 0 ' .. replayed .. (is_inline[id] and ' ' .. child_ids or ''))
  elseif replayed ~= '' then
    add(records, id, '- 0 ' .. replayed)
  end
end

-- A debounced job that was merged into another job (letter d) passes its triggers on to that job.
local function add_merged_triggers(reply)
  local owner_at, owner_count = {}, 0
  for position in string.gmatch(reply[1], '()d') do
    owner_count = owner_count + 1
    -- The spec of a debounced job starts with #d or #r (see unique_rules.lua).
    if string.find(job_args[position * 3 - 1], '^#[dr]') then owner_at[position] = reply[2][owner_count] end
  end
  if not next(owner_at) then return end
  for arg_index = #job_args + 1, #all_args - 1 do
    local position, child_ids = string.match(all_args[arg_index], '^(%d+).*|([^|]*)$')
    local id = owner_at[tonumber(position)]
    for trigger in string.gmatch(id and ' ' .. child_ids or '', ' (~%S+)') do
      local parent = parse_parent(redis.call('HGET', parents, id))
      index_children(id, parent)
      mark(parent, 'n')
      save_parent(id, parent)
      redis.call('ZADD', children, 0, id .. ' a' .. trigger)
    end
  end
end

local function run_wrapped()
  local ARGV = job_args
--@script
end
local reply = run_wrapped()
if reply.err then return reply end
for position in string.gmatch(reply[1], '()[qsf]') do
  is_stored[job_args[position * 3 - 2]] = true
end
-- The sequence before the first job of this call, without the flags of lib/sequence_flags.lua.
local sequence = redis.call('HGET', meta, 'sequence') % 1000000000000000 - #reply[1]
for arg_index = #job_args + 1, #all_args - 1 do
  store_dependencies(all_args[arg_index], reply[1], sequence)
end
reply[1] = table.concat(letters) .. string.sub(reply[1], next_letter)
write('HSET', waits, wait_entries)
write('HSET', parents, records)
for key, list in pairs({ [questions] = polling, [open_parents] = open_members, [children] = child_entries }) do
  write('ZADD', key, list)
end
add_merged_triggers(reply)
redis.call('HSET', meta, 'linked', 1)
return reply
