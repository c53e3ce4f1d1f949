-- Scans one page of a queue's jobs, newest first, and returns those that match the filters.
-- A sequence is a job's number in its queue's order of arrival.
--
--! keys: definitions runs fifo ready scheduled retrying waiting_index parked leases completed cancelled dlq
--! args:
--!   before    start below this sequence
--!   since     stop at a job that was created before this time
--!   limit     stop when this many jobs match
--!   scan_max  stop when this many jobs were scanned
--!   sources   the keys to scan, each as a `Source`
--!   states    the states to match in `Key.waiting_index`, each as a `StateCode`. Empty means all
--!   type      the job type to match. Empty means all
--!   order     `newest`, or `oldest` to mirror all sequences and times (see newest_first.lua)
--! returns:
--!   ids              the matching jobs. Three lists in the same order follow: sequences, creation times and sizes
--!   continue_before  the `before` of the next page, or 0 at the end
--!   last_created_at  an upper bound on the creation time of the remaining jobs
--!   scanned          the number of jobs scanned
--! flags: no-writes
--@include jobs/read/newest_first

local CANDIDATES_MAX = 1000

-- Lists the jobs of `Key.waiting_index` that are in the given states, newest first, when there are few of them. Reading
-- each state's own set avoids scanning thousands of jobs in other states. Returns nil if there are too many, or if the
-- queue is a topic, whose runnable jobs are in partition queues.
local function list_rare_states(states, before)
  local scheduled_count, retry_count = redis.call('ZCARD', Key.scheduled), redis.call('ZCARD', Key.retrying)
  local queued_count, jobs = redis.call('ZCARD', Key.waiting_index) - scheduled_count - retry_count, {}
  local wants_scheduled = string.find(states, '[' .. StateCode.SCHEDULED .. StateCode.BLOCKED .. ']')
  local wants_retries = string.find(states, StateCode.RETRYING)
  local wants_queued = string.find(states, StateCode.QUEUED)
  local candidate_count = (wants_scheduled and scheduled_count or 0)
    + (wants_retries and retry_count or 0)
    + (wants_queued and queued_count or 0)
  if candidate_count > CANDIDATES_MAX then return nil end

  local function collect(sequence, id)
    sequence = tonumber(sequence)
    sequence = sequence and mirror_sequence(sequence)
    if sequence and sequence < before then jobs[#jobs + 1] = { id = id, sequence = sequence } end
  end
  if wants_queued and queued_count > 0 then
    if redis.call('ZCARD', Key.ready) + redis.call('ZCARD', Key.parked) ~= queued_count then return nil end
    for _, entry in ipairs(redis.call('ZRANGE', Key.ready, 0, CANDIDATES_MAX)) do
      collect(Entry.sequence(entry), Entry.id(entry))
    end
    for _, member in ipairs(redis.call('ZRANGE', Key.parked, 0, CANDIDATES_MAX)) do
      collect(Parked.sequence(member), Parked.id(member))
    end
  end
  for _, member in ipairs(wants_retries and redis.call('ZRANGE', Key.retrying, 0, CANDIDATES_MAX) or {}) do
    collect(Delayed.sequence_and_id(member))
  end
  local scheduled_members = wants_scheduled and redis.call('ZRANGE', Key.scheduled, 0, CANDIDATES_MAX, 'WITHSCORES')
    or {}
  for index = 1, #scheduled_members, 2 do
    local state = scheduled_members[index + 1] == Time.NEVER and StateCode.BLOCKED or StateCode.SCHEDULED
    if string.find(states, state) then collect(Delayed.sequence_and_id(scheduled_members[index])) end
  end
  return flatten_newest_first(jobs)
end

-- Bounds the bytes that one call reads, because definitions include their payloads.
local BYTES_MAX = 1048576 -- 1 MiB
local SETS = {
  [Source.WAITING_INDEX] = Key.waiting_index,
  [Source.COMPLETED] = Key.completed,
  [Source.CANCELLED] = Key.cancelled,
  [Source.DLQ] = Key.dlq,
}
before, since, limit, scan_max = tonumber(before), tonumber(since), tonumber(limit), tonumber(scan_max)

local function matches_filter(job, definition)
  if type ~= '' and Definition.job_type(definition) ~= type then return false end
  if states == '' or not job.needs_state_check then return true end
  local priority = Definition.priority(definition) or ''
  local member = Delayed.member(Format.sequence(mirror_sequence(job.sequence)), priority, job.id)
  local due_at = redis.call('ZSCORE', Key.scheduled, member)
  local state = StateCode.QUEUED
  if due_at then
    state = due_at == Time.NEVER and StateCode.BLOCKED or StateCode.SCHEDULED
  elseif redis.call('ZSCORE', Key.retrying, member) then
    state = StateCode.RETRYING
  end
  return string.find(states, state, 1, true) ~= nil
end

-- Read each source as a flat list of ids and sequences, then merge the lists by sequence.
local lists = {}
for source in string.gmatch(sources, '.') do
  if source == Source.LEASES then
    lists[#lists + 1] = { rows = running_before(Key.leases, Key.runs, before) }
  elseif source == Source.FIFO then
    lists[#lists + 1] = { rows = fifo_before(Key.fifo, before, scan_max) }
  else
    local rare_rows = source == Source.WAITING_INDEX and states ~= '' and list_rare_states(states, before)
    lists[#lists + 1] = {
      rows = rare_rows or indexed_before(SETS[source], before, scan_max),
      needs_state_check = not rare_rows and source == Source.WAITING_INDEX,
    }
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
  jobs[#jobs + 1] = {
    id = newest_list.rows[newest_list.consumed - 1],
    sequence = newest_sequence,
    needs_state_check = newest_list.needs_state_check,
  }
end

-- Read the definitions in batches, and apply the filters.
local ids, sequences, creation_times, sizes = {}, {}, {}, {}
local scanned, bytes, last_created_at = 0, 0, 0
local function reply(continue_before)
  return { ids, sequences, creation_times, sizes, continue_before, last_created_at, scanned }
end
while scanned < #jobs and bytes < BYTES_MAX do
  -- The first 20 definitions give an average size. Each later batch aims at a quarter of BYTES_MAX, up to 500 jobs.
  local batch_ids, batch_size = {}, 20
  if scanned > 0 then batch_size = math.ceil(math.min(500, BYTES_MAX / 4 * scanned / (bytes + 1))) end
  for index = scanned + 1, math.min(scanned + batch_size, #jobs) do
    batch_ids[#batch_ids + 1] = jobs[index].id
  end
  for _, definition in ipairs(redis.call('HMGET', Key.definitions, unpack(batch_ids))) do
    local job = jobs[scanned + 1]
    local created_at = definition and tonumber(Definition.created(definition))
    created_at = created_at and mirror_time(created_at)
    last_created_at = created_at or last_created_at
    if created_at and created_at < since then return reply(job.sequence + 1) end
    scanned, bytes = scanned + 1, bytes + #(definition or '')
    if definition and matches_filter(job, definition) then
      local position = #ids + 1
      ids[position], sequences[position] = job.id, job.sequence
      creation_times[position], sizes[position] = last_created_at, #definition
      if #ids == limit then return reply(job.sequence) end
    end
  end
end
local is_exhausted = #jobs < scan_max and scanned == #jobs
return reply(is_exhausted and 0 or jobs[scanned].sequence)
