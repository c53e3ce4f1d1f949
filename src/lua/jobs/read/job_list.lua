--! keys: defs run fifo ready scheduled retrying aside parked leases completed cancelled dlq
--! args: before since limit scan_max sources states type
--! flags: no-writes
--! returns: ids, sequences, creation times and sizes of the matching jobs; the sequence to continue before, or 0; an upper bound on the creation time of the remaining jobs; the number scanned
-- Scans a queue's jobs before a sequence, newest first. It stops when `limit` jobs match, when `scan_max` were scanned,
-- or at a job created before `since`.
-- - sources: f fifo, a aside, l leases, c completed, k cancelled, d dlq.
-- - states: filters the jobs in `aside`, with the letters of state_letters.lua. Empty means all.
-- - type: empty means all.
--@include jobs/read/newest_first
--@include jobs/read/list_rare_states
-- Bounds the bytes that one call reads, because definitions include their payloads.
local BYTES = 1048576
local SETS = { a = aside, c = completed, k = cancelled, d = dlq }
before, since, limit, scan_max = tonumber(before), tonumber(since), tonumber(limit), tonumber(scan_max)

local function is_wanted(job, def)
  -- The job type is the second line of the definition.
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
  elseif letter == 'f' then lists[#lists + 1] = { found = fresh_before(fifo, before, scan_max) }
  else
    local few = letter == 'a' and states ~= '' and list_rare_states(states, before)
    lists[#lists + 1] = { found = few or indexed_before(SETS[letter], before, scan_max), is_aside = not few and letter == 'a' }
  end
end
local jobs = {}
while #jobs < scan_max do
  local newest, most = nil, 0
  for _, list in ipairs(lists) do
    local sequence = list.found[(list.taken or 0) + 2]
    if sequence and sequence > most then newest, most = list, sequence end
  end
  if not newest then break end
  newest.taken = (newest.taken or 0) + 2
  jobs[#jobs + 1] = { id = newest.found[newest.taken - 1], sequence = most, is_aside = newest.is_aside }
end

local ids, sequences, times, sizes, scanned, bytes, created = {}, {}, {}, {}, 0, 0, 0
local function reply(next) return { ids, sequences, times, sizes, next, created, scanned } end
while scanned < #jobs and bytes < BYTES do
  -- The first few definitions give an estimate of the size of the others.
  local names, count = {}, scanned == 0 and 20 or math.ceil(math.min(500, BYTES / 4 * scanned / (bytes + 1)))
  for index = scanned + 1, math.min(scanned + count, #jobs) do names[#names + 1] = jobs[index].id end
  for _, def in ipairs(redis.call('HMGET', defs, unpack(names))) do
    local job = jobs[scanned + 1]
    local time = def and tonumber(string.sub(def, 1, 13))
    created = time or created
    if time and time < since then return reply(job.sequence + 1) end
    scanned, bytes = scanned + 1, bytes + #(def or '')
    if def and is_wanted(job, def) then
      ids[#ids + 1], sequences[#ids + 1], times[#ids + 1], sizes[#ids + 1] = job.id, job.sequence, created, #def
      if #ids == limit then return reply(job.sequence) end
    end
  end
end
return reply(#jobs < scan_max and scanned == #jobs and 0 or jobs[scanned].sequence)
