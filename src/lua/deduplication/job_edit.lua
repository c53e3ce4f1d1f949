-- Changes a job that has not started. An empty argument leaves its field unchanged. A job keeps its position in the
-- queue unless its priority or run time changes.
--
--! keys: meta definitions runs fifo ready scheduled retrying waiting_index deadlines history steps concurrency_keys
--!   parked blocked_children feed
--! args:
--!   id
--!   payload   the new input, with its `Encoding`
--!   priority
--!   run_at    the new run time
--!   delay_ms  the new run time, counted from now
--!   metadata  the new metadata, as JSON
--!   expected  the stored metadata that the new metadata was computed from
--! returns: an `EditCode`, followed by the job's `StateCode` unless the job is missing or corrupt. `OTHER_METADATA`
--!   means that nothing changed, and is followed by the stored metadata.

local clock = require('lib/clock')
local job_options = require('lib/job_options')
local job_record = require('lib/job_record')
local permissions = require('lib/permissions')
local move_unstarted = require('deduplication/move_unstarted')
local read_states = require('jobs/read/read_states')
local add_waiting = require('jobs/waiting/add_waiting')
local remove_waiting = require('jobs/waiting/remove_waiting')
local type_labels = require('limits/type_labels')
local feed_moves = require('streams/feed_moves')
local partition_queue = Variant.TOPIC and require('topics/partition_queue')

-- Returns whether the job's handler has ever run. A claim alone does not count, because a worker can hand a job back
-- without running it. `run` is the parsed run record.
local function has_started(run)
  if run.state ~= RunState.QUEUED then return true end
  if run.token == '' then return false end -- never claimed
  -- A handler that ran has left an attempt in the history or, if it suspended, a checkpoint or an awaited signal.
  local step_header = redis.call('HGET', Key.steps, StepField.HEADER .. id) or ''
  local has_checkpoint, awaits_signal = StepHeader.has_checkpoint(step_header), StepHeader.awaits_signal(step_header)
  return redis.call('HEXISTS', Key.history, id) == 1 or has_checkpoint or awaits_signal
end

-- When no worker has a handler for a job, a claim replaces the job's concurrency key with a label for its type. A job
-- that returns to the queue needs its own key again.
local function restore_concurrency_key(definition)
  if not type_labels.is_label(redis.call('HGET', Key.concurrency_keys, id)) then return end
  local concurrency_key = type_labels.parse_concurrency_key(definition)
  if concurrency_key then
    redis.call('HSET', Key.concurrency_keys, id, concurrency_key)
  else
    redis.call('HDEL', Key.concurrency_keys, id)
  end
end

-- A job that waits for parents gets its priority and timing (`<delay> <run_at>`) from its `ChildRecord` when they
-- finish. Updates that record, or returns false if the job has none.
local function edit_child_record(child_record, new_priority)
  local before, timing, after = ChildRecord.around_priority(child_record or '')
  if not before then return false end
  if run_at ~= '' then
    timing = '0 ' .. run_at -- no delay
  elseif delay_ms ~= '' then
    timing = delay_ms .. ' ' .. ChildRecord.UNSET
  end
  redis.call('HSET', Key.blocked_children, id, before .. new_priority .. ' ' .. timing .. after)
  return true
end

local has_new_time = run_at ~= '' or delay_ms ~= ''

-- Returns the parts of the stored job, or nil if it is corrupt. A job that has never changed has no `stored_run`.
local function parse_job(definition, run_record)
  local job = { definition = definition, header = job_record.parse_header(definition) }
  job.stored_run = run_record and job_record.parse_run(run_record)
  job.type_line, job.options, job.payload_start = Definition.type_line_options_and_payload_start(definition)
  if not job.header or not job.options or (run_record and not job.stored_run) then return nil end
  job.run = job.stored_run or add_waiting.first_run(job.header)
  return job
end

local function save_job(job)
  job.run.updated = clock.now_text
  redis.call('HSET', Key.runs, id, job_record.format_run(job.run))
  local input = payload ~= '' and payload or string.sub(job.definition, job.payload_start)
  local header = move_unstarted.format_header(job.header)
  redis.call('HSET', Key.definitions, id, header .. job.type_line .. job.options .. '\n' .. input)
end

-- Takes the job out of the queue, and puts it back with its new priority and run time.
local function move_job(queue, job)
  local header, run = job.header, job.run
  local previous_state = move_unstarted.waiting_state(id, header)
  local child_record = redis.call('HGET', Key.blocked_children, id)
  remove_waiting.remove(id, header, job.stored_run)
  if not Variant.TOPIC then restore_concurrency_key(job.definition) end
  if priority ~= '' then header.priority = priority end
  local waits_for_parents = edit_child_record(child_record, header.priority)
  if has_new_time and not waits_for_parents then
    run.run_at = run_at ~= '' and run_at or Format.integer(clock.now + delay_ms)
  end
  header.run_at = run.run_at
  local state =
    has_new_time and move_unstarted.rescheduled_state(previous_state, tonumber(run.run_at)) or previous_state
  move_unstarted.add_in_state(queue, id, header, state, previous_state)
end

local function is_empty_or_integer(text)
  return text == '' or Counter.is_integer(text)
end

-- Redis does not roll back a script that fails, so all checks come before the first write.
local are_integers = is_empty_or_integer(priority) and is_empty_or_integer(run_at) and string.find(delay_ms, '^%d*$')
if not are_integers then return redis.error_reply('HOLDFAST_ARGUMENTS job_edit') end
move_unstarted.check_waiting_sets()
AssertType.list(Key.fifo)
AssertType.hash(Key.concurrency_keys)
-- Removing a job from `Key.fifo` increments this counter.
if not Counter.has_up_to_10_digits(redis.call('HGET', Key.meta, Meta.PLACEHOLDER_COUNT) or '0') then
  return redis.error_reply('HOLDFAST_DAMAGED a counter of the queue is not a number')
end
if Variant.TOPIC then partition_queue.check_keys() end
permissions.check(Key.meta, permissions.MOVE_COMMANDS)
local queue = { move_feed = feed_moves.recorder }

local definition, run_record = redis.call('HGET', Key.definitions, id), redis.call('HGET', Key.runs, id)
if not definition then return EditCode.NOT_FOUND end
local job = parse_job(definition, run_record)
if not job then return EditCode.CORRUPT end
local before_metadata, stored_metadata, after_metadata = job_options.split_at_metadata(job.options)
if not stored_metadata then return EditCode.CORRUPT end
if has_started(job.run) then return EditCode.ALREADY_STARTED .. read_states.read({ id })[1] end
if expected ~= '' and expected ~= stored_metadata then return EditCode.OTHER_METADATA .. stored_metadata end
if metadata ~= '' then job.options = before_metadata .. metadata .. after_metadata end

local is_moved = has_new_time or (priority ~= '' and priority ~= job.header.priority)
if is_moved then move_job(queue, job) end
save_job(job)
feed_moves.write()
if Variant.TOPIC then partition_queue.fill_heads() end
return (is_moved and EditCode.MOVED or EditCode.EDITED) .. read_states.read({ id })[1]
