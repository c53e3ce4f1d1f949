--! keys: defs run fifo ready scheduled retrying aside parked leases completed cancelled dlq
--! args: before since limit looks sources states type
--! flags: no-writes
--! returns: ids, sequences, times and sizes of jobs that fit; the sequence before which to look on, or 0; a time that nothing there was made after; how many were looked at
-- Looks at the jobs of a lane before a sequence, newest first, until `limit` fit, `looks` were looked at, or one was made before `since`.
-- sources: letters of fifo f, aside a, leases l, completed c, cancelled k, dlq d. states: of those in `aside`, letters as in state.lua; nothing: all.
-- type: nothing for all.
--@include jobs/read/newest_first
--@include jobs/read/list_rare_states
-- Definitions are as large as their payloads.
local BYTES = 1048576
local SETS = { a = aside, c = completed, k = cancelled, d = dlq }
before, since, limit, looks = tonumber(before), tonumber(since), tonumber(limit), tonumber(looks)

local function is_wanted(job, def)
  if type ~= '' and string.match(def, '^[^\n]*\n([^\n]*)') ~= type then return false end
  if states == '' or not job.is_aside then return true end
  local member = string.format('%014.0f', job.sequence) .. (string.match(def, '^%d+ %d+ (%-?%d+) ') or '') .. ':' .. job.id
  local due = redis.call('ZSCORE', scheduled, member)
  local letter = due and (due == NEVER and 'h' or 's') or redis.call('ZSCORE', retrying, member) and 'w' or 'q'
  return string.find(states, letter, 1, true) ~= nil
end

local lists = {}
for letter in string.gmatch(sources, '.') do
  if letter == 'l' then lists[#lists + 1] = { found = running_before(leases, run, before) }
  elseif letter == 'f' then lists[#lists + 1] = { found = fresh_before(fifo, before, looks) }
  else
    local few = letter == 'a' and states ~= '' and few_aside(states, before)
    lists[#lists + 1] = { found = few or ended_before(SETS[letter], before, looks), is_aside = not few and letter == 'a' }
  end
end
local jobs = {}
while #jobs < looks do
  local newest, most = nil, 0
  for _, list in ipairs(lists) do
    local sequence = list.found[(list.taken or 0) + 2]
    if sequence and sequence > most then newest, most = list, sequence end
  end
  if not newest then break end
  newest.taken = (newest.taken or 0) + 2
  jobs[#jobs + 1] = { id = newest.found[newest.taken - 1], sequence = most, is_aside = newest.is_aside }
end

local ids, sequences, times, sizes, looked, bytes, made = {}, {}, {}, {}, 0, 0, 0
local function answer(next) return { ids, sequences, times, sizes, next, made, looked } end
while looked < #jobs and bytes < BYTES do
  -- The first few tell how large the others are.
  local names, count = {}, looked == 0 and 20 or math.ceil(math.min(500, BYTES / 4 * looked / (bytes + 1)))
  for index = looked + 1, math.min(looked + count, #jobs) do names[#names + 1] = jobs[index].id end
  for _, def in ipairs(redis.call('HMGET', defs, unpack(names))) do
    local job = jobs[looked + 1]
    local time = def and tonumber(string.sub(def, 1, 13))
    made = time or made
    if time and time < since then return answer(job.sequence + 1) end
    looked, bytes = looked + 1, bytes + #(def or '')
    if def and is_wanted(job, def) then
      ids[#ids + 1], sequences[#ids + 1], times[#ids + 1], sizes[#ids + 1] = job.id, job.sequence, made, #def
      if #ids == limit then return answer(job.sequence) end
    end
  end
end
return answer(#jobs < looks and looked == #jobs and 0 or jobs[looked].sequence)
