--! keys: defs run fifo ready scheduled retrying aside parked leases completed cancelled dlq
--! args: before since limit scan_max sources states type order
--! flags: no-writes
--! returns: ids, sequences, creation times and sizes of the matching jobs; the sequence to continue before, or 0; an
--!   upper bound on the creation time of the remaining jobs; the number scanned
-- Scans a queue's jobs before a sequence, newest first. It stops when `limit` jobs match, when `scan_max` were scanned,
-- or at a job created before `since`.
-- - sources: f fifo, a aside, l leases, c completed, k cancelled, d dlq.
-- - states: filters the jobs in `aside`, with the letters of state_letters.lua. Empty means all.
-- - type: empty means all.
-- - order: newest, or oldest (see newest_first.lua).
--@include jobs/read/newest_first
--@include jobs/read/list_rare_states
-- Bounds the bytes that one call reads, because definitions include their payloads.
local BYTES_MAX = 1048576
local SETS = { a = aside, c = completed, k = cancelled, d = dlq }
before, since, limit, scan_max = tonumber(before), tonumber(since), tonumber(limit), tonumber(scan_max)

local function matches_filter(job, def)
  -- The job type is the second line of the definition.
  if type ~= '' and string.match(def, '^[^\n]*\n([^\n]*)') ~= type then return false end
  if states == '' or not job.is_aside then return true end
  local priority = string.match(def, '^%d+ %d+ (%-?%d+) ') or ''
  local member = string.format('%014.0f', mirror_sequence(job.sequence)) .. priority .. ':' .. job.id
  local due_at = redis.call('ZSCORE', scheduled, member)
  local letter = 'q'
  if due_at then
    letter = due_at == NEVER and 'h' or 's'
  elseif redis.call('ZSCORE', retrying, member) then
    letter = 'w'
  end
  return string.find(states, letter, 1, true) ~= nil
end

-- Read each source as a flat list of ids and sequences, then merge the lists by sequence.
local lists = {}
for letter in string.gmatch(sources, '.') do
  if letter == 'l' then
    lists[#lists + 1] = { rows = running_before(leases, run, before) }
  elseif letter == 'f' then
    lists[#lists + 1] = { rows = fifo_before(fifo, before, scan_max) }
  else
    local rare_rows = letter == 'a' and states ~= '' and list_rare_states(states, before)
    lists[#lists + 1] =
      { rows = rare_rows or indexed_before(SETS[letter], before, scan_max), is_aside = not rare_rows and letter == 'a' }
  end
end
local jobs = {}
while #jobs < scan_max do
  local newest_list, newest_sequence = nil, 0
  for _, list in ipairs(lists) do
    local sequence = list.rows[(list.consumed or 0) + 2]
    if sequence and sequence > newest_sequence then
      newest_list, newest_sequence = list, sequence
    end
  end
  if not newest_list then break end
  newest_list.consumed = (newest_list.consumed or 0) + 2
  jobs[#jobs + 1] =
    { id = newest_list.rows[newest_list.consumed - 1], sequence = newest_sequence, is_aside = newest_list.is_aside }
end

-- Read the definitions in batches, and apply the filters. A definition starts with its 13-digit creation time.
local ids, sequences, creation_times, sizes, scanned, bytes, last_created_at = {}, {}, {}, {}, 0, 0, 0
local function reply(continue_before)
  return { ids, sequences, creation_times, sizes, continue_before, last_created_at, scanned }
end
while scanned < #jobs and bytes < BYTES_MAX do
  -- The first few definitions give an estimate of the size of the others.
  local batch_ids, batch_size = {}, 20
  if scanned > 0 then batch_size = math.ceil(math.min(500, BYTES_MAX / 4 * scanned / (bytes + 1))) end
  for index = scanned + 1, math.min(scanned + batch_size, #jobs) do
    batch_ids[#batch_ids + 1] = jobs[index].id
  end
  for _, def in ipairs(redis.call('HMGET', defs, unpack(batch_ids))) do
    local job = jobs[scanned + 1]
    local created_at = def and tonumber(string.sub(def, 1, 13))
    created_at = created_at and mirror_time(created_at)
    last_created_at = created_at or last_created_at
    if created_at and created_at < since then return reply(job.sequence + 1) end
    scanned, bytes = scanned + 1, bytes + #(def or '')
    if def and matches_filter(job, def) then
      local position = #ids + 1
      ids[position], sequences[position] = job.id, job.sequence
      creation_times[position], sizes[position] = last_created_at, #def
      if #ids == limit then return reply(job.sequence) end
    end
  end
end
local is_exhausted = #jobs < scan_max and scanned == #jobs
return reply(is_exhausted and 0 or jobs[scanned].sequence)
