--! keys: children open_parents parents waits
--! args: limit after with_triggers ...
--! flags: no-writes
--! returns: per job: its pending parents, its number of children, and up to `limit` children after `after`
-- Reads the parents and children of jobs. Triggers count as children only if `with_triggers` is 1.
--@include dependencies/list_children
local OPEN_MAX = 1000
-- The queue name is the second part of the key's hash tag.
local queue = string.match(parents, '{[^:]*:([^}]*)}')

-- Dependencies within one batch are stored inline. See parent_record.lua and child_record.lua.
local function inline_parents(id, pending_parents)
  -- The inline parents follow the seventh field of a `waits` entry. A parent record starts with C once it completes.
  local parent_ids = string.match(redis.call('HGET', waits, id) or '', '^%S+ %S+ %S+ %S+ %S+ %S+ %d+ (.+)$')
  for parent in string.gmatch(parent_ids or '', '%S+') do
    if not string.find(redis.call('HGET', parents, parent) or '', '^C') then
      pending_parents[#pending_parents + 1] = queue .. '/' .. parent
    end
  end
end

local function inline_children(id)
  local child_names = {}
  -- The inline children follow the third field of a parent record.
  local child_ids = string.match(redis.call('HGET', parents, id) or '', '^%S+ %S+ %S* (.+)$')
  for child in string.gmatch(child_ids or '', '%S+') do
    child_names[#child_names + 1] = queue .. '/' .. child
  end
  table.sort(child_names)
  return child_names
end

local function select_page(all)
  local page = {}
  for _, child in ipairs(all) do
    if child > after and #page < tonumber(limit) then page[#page + 1] = child end
  end
  return page
end

-- The id of a trigger starts with `~`, which sorts after all job ids. See parent_record.lua for the letters.
local function count_triggers(id)
  local count = 0
  for _, letters in ipairs({ { ' a~', ' b' }, { ' b~', ' c' }, { ' c~', ' d' } }) do
    count = count + redis.call('ZLEXCOUNT', children, '[' .. id .. letters[1], '(' .. id .. letters[2])
  end
  return count
end

local function without_triggers(child_ids)
  local job_ids = {}
  for _, child in ipairs(child_ids) do
    if not string.find(child, '^~') then job_ids[#job_ids + 1] = child end
  end
  return job_ids
end

local results = {}
for arg_index = args_read + 1, #ARGV do
  local id, pending_parents = ARGV[arg_index], {}
  -- A job's members start with its id and a space, and `!` is the character after the space.
  local range_start, range_end = '[' .. id .. ' ', '(' .. id .. '!'
  for _, member in ipairs(redis.call('ZRANGEBYLEX', open_parents, range_start, range_end, 'LIMIT', 0, OPEN_MAX)) do
    pending_parents[#pending_parents + 1] = string.sub(member, #id + 2)
  end
  inline_parents(id, pending_parents)
  local inline, count = inline_children(id), redis.call('ZLEXCOUNT', children, range_start, range_end)
  local hidden = with_triggers == '0' and count > 0 and count_triggers(id) or 0
  count = count - hidden
  local page = count > 0 and list_children(id, after, tonumber(limit)) or select_page(inline)
  if hidden > 0 then page = without_triggers(page) end
  results[#results + 1] = { pending_parents, #inline + count, page }
end
return results
