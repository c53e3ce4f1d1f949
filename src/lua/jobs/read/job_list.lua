-- Scans one page of a queue's jobs, newest first, and returns those that match the filters.
-- A sequence is a job's number in its queue's order of arrival. Jobs are spread over several keys, the sources.
-- `merge_sources` merges their newest jobs by sequence, and `fill_page` reads the definitions and applies the filters.
-- To list oldest first, sequences and times are mirrored (counted from the other end), and the code stays the same.
--
--! keys: definitions runs fifo ready scheduled retrying waiting_index parked leases completed cancelled dlq meta
--!   sequence_history
--! args:
--!   before    start below this sequence
--!   since     stop at a job that was created before this time
--!   limit     stop when this many jobs match
--!   scan_max  stop when this many jobs were scanned
--!   sources   the keys to scan, each as a `Source`
--!   states    the states to match in `Key.waiting_index`, each as a `StateCode`. Empty means all
--!   type      the job type to match. Empty means all
--!   order     `newest`, or `oldest` to mirror all sequences and times (see newest_first.lua)
--!   hint      text that the definition must contain. It may be empty
--!   key       a sequence key, or empty. If its index is complete, it replaces `sources` and `states`
--!   except    the job types to skip, one per line
--!   started   a `Flag`. If on, skips the jobs that were never claimed
--! returns:
--!   ids              the matching jobs. Three lists in the same order follow: sequences, creation times and sizes
--!   continue_before  the `before` of the next page, or 0 at the end
--!   last_created_at  an upper bound on the creation time of the remaining jobs
--!   scanned          the number of jobs scanned
--! flags: no-writes

local bulk = require('lib/bulk')
local newest_first = require('jobs/read/newest_first')
local read_states = require('jobs/read/read_states')

-- The most jobs that are read and sorted in full, from sets that are not ordered by sequence.
local FULL_READ_MAX = 1000
-- Bounds the bytes that one call reads, because definitions include their payloads.
local BYTES_MAX = 1024 * 1024
local SETS = { [Source.COMPLETED] = Key.completed, [Source.CANCELLED] = Key.cancelled, [Source.DLQ] = Key.dlq }
before, since, limit, scan_max = tonumber(before), tonumber(since), tonumber(limit), tonumber(scan_max)

local function wants_state(state)
  return string.find(states, state, 1, true) ~= nil
end

-- `Key.waiting_index` mixes jobs of all waiting states. If few jobs are in the wanted states, it is faster to read each
-- state's own set. Returns those sets, or nil if the index must be scanned.
local function sets_of_wanted_states()
  local sets, job_count = {}, 0
  local scheduled_count, retry_count = redis.call('ZCARD', Key.scheduled), redis.call('ZCARD', Key.retrying)
  local queued_count = redis.call('ZCARD', Key.waiting_index) - scheduled_count - retry_count
  if wants_state(StateCode.QUEUED) and queued_count > 0 then
    -- Queued jobs are in `Key.ready`, or in `Key.parked` if a claim had to skip them. If the counts differ, the queue
    -- is a topic, which has them in other keys.
    if redis.call('ZCARD', Key.ready) + redis.call('ZCARD', Key.parked) ~= queued_count then return nil end
    sets, job_count = { Key.ready, Key.parked }, queued_count
  end
  if wants_state(StateCode.RETRYING) then
    table.insert(sets, Key.retrying)
    job_count = job_count + retry_count
  end
  if wants_state(StateCode.SCHEDULED) or wants_state(StateCode.BLOCKED) then
    table.insert(sets, Key.scheduled)
    job_count = job_count + scheduled_count
  end
  return job_count <= FULL_READ_MAX and sets or nil
end

-- Returns the state, sequence and id of a member of one of those sets.
local function parse_member(set, member, score)
  if set == Key.ready then return StateCode.QUEUED, Entry.sequence(member), Entry.id(member) end
  if set == Key.parked then return StateCode.QUEUED, Parked.sequence(member), Parked.id(member) end
  if set == Key.retrying then return StateCode.RETRYING, Delayed.sequence_and_id(member) end
  return score == Time.NEVER and StateCode.BLOCKED or StateCode.SCHEDULED, Delayed.sequence_and_id(member)
end

local function read_whole_sets(sets)
  local jobs = {}
  for _, set in ipairs(sets) do
    for member, score in bulk.each_pair(redis.call('ZRANGE', set, 0, FULL_READ_MAX, 'WITHSCORES')) do
      local state, digits, id = parse_member(set, member, score)
      local sequence = tonumber(digits) and newest_first.mirror_sequence(tonumber(digits))
      if sequence and sequence < before and wants_state(state) then
        jobs[#jobs + 1] = { id = id, sequence = sequence }
      end
    end
  end
  return newest_first.sort_newest_first(jobs)
end

-- Returns the jobs of one source, newest first, and whether they may include jobs in unwanted states.
local function read_source(source)
  if source == Source.LEASES then return newest_first.running_before(Key.leases, Key.runs, before) end
  if source == Source.FIFO then return newest_first.fifo_before(Key.fifo, before, scan_max) end
  if source ~= Source.WAITING_INDEX then return newest_first.indexed_before(SETS[source], before, scan_max) end
  local sets = states ~= '' and sets_of_wanted_states()
  if sets then return read_whole_sets(sets) end
  return newest_first.indexed_before(Key.waiting_index, before, scan_max), states ~= ''
end

-- Returns the newest `scan_max` jobs of all sources.
local function merge_sources()
  local cursors, merged = {}, {}
  for source in string.gmatch(sources, '.') do
    local jobs, needs_state_check = read_source(source)
    table.insert(cursors, { jobs = jobs, position = 1, needs_state_check = needs_state_check })
  end
  while #merged < scan_max do
    local newest_cursor, newest_sequence = nil, 0
    for _, cursor in ipairs(cursors) do
      local job = cursor.jobs[cursor.position]
      if job and job.sequence > newest_sequence then
        newest_cursor, newest_sequence = cursor, job.sequence
      end
    end
    if not newest_cursor then break end
    local job = newest_cursor.jobs[newest_cursor.position]
    if newest_cursor.needs_state_check then job.needs_state_check = true end
    merged[#merged + 1] = job
    newest_cursor.position = newest_cursor.position + 1
  end
  return merged
end

-- Returns the newest `scan_max` jobs with the sequence key, or nil if the sources must be scanned.
local function read_history()
  if key == '' or redis.call('HGET', Key.meta, Meta.HAS_SEQUENCES) ~= SequenceHistory.COMPLETE then return nil end
  return newest_first.history_before(Key.sequence_history, Digest.short(redis.sha1hex(key)), before, scan_max)
end

local is_skipped = {}
for name in string.gmatch(except, '[^\n]+') do
  is_skipped[name] = true
end

local function was_claimed(id)
  local run = redis.call('HGET', Key.runs, id)
  return run and not RunRecord.has_no_token(run)
end

local function matches_filters(job, definition)
  if started == Flag.ON and not was_claimed(job.id) then return false end
  if except ~= '' and is_skipped[Definition.job_type(definition)] then return false end
  if type ~= '' and Definition.job_type(definition) ~= type then return false end
  if hint ~= '' and not string.find(definition, hint, 1, true) then return false end
  if not job.needs_state_check then return true end
  -- Mirroring again restores the stored sequence, which is needed to look the job up in the sets of delayed jobs.
  local sequence, priority =
    Format.sequence(newest_first.mirror_sequence(job.sequence)), Definition.priority(definition) or ''
  return wants_state(read_states.state_of_member(Delayed.member(sequence, priority, job.id)))
end

-- Adds the matching jobs to the page. Returns the `before` of the next page, or 0 if no job remains.
local function fill_page(page, jobs)
  while page.scanned < #jobs and page.bytes < BYTES_MAX do
    local job = jobs[page.scanned + 1]
    -- Any definition can have megabytes, whatever the size of the previous ones, so each is read separately.
    local definition = redis.call('HGET', Key.definitions, job.id)
    local created_at = definition and tonumber(Definition.created(definition))
    if created_at then
      page.last_created_at = newest_first.mirror_time(created_at)
      -- This job is not consumed. `before` is exclusive, so adding 1 makes the next page start with it.
      if page.last_created_at < since then return job.sequence + 1 end
    end
    page.scanned, page.bytes = page.scanned + 1, page.bytes + #(definition or '')
    if definition and matches_filters(job, definition) then
      local row = #page.ids + 1
      page.ids[row], page.sequences[row] = job.id, job.sequence
      page.times[row], page.sizes[row] = page.last_created_at, #definition
      if row == limit then return job.sequence end
    end
  end
  local is_exhausted = #jobs < scan_max and page.scanned == #jobs
  return is_exhausted and 0 or jobs[page.scanned].sequence
end

newest_first.set_order(order)
local page = { ids = {}, sequences = {}, times = {}, sizes = {}, scanned = 0, bytes = 0, last_created_at = 0 }
local continue_before = fill_page(page, read_history() or merge_sources())
return { page.ids, page.sequences, page.times, page.sizes, continue_before, page.last_created_at, page.scanned }
