-- Stores signals, which are named messages to a job, and wakes the suspended jobs that wait for them. A signal is
-- unconsumed until a step of its job receives it.
--
--! keys: meta definitions runs ready scheduled retrying waiting_index deadlines steps step_index feed
--! args:
--!   unconsumed_max  the most unconsumed signals per job
--! args per signal:
--!   id          the job
--!   signal_key  deduplicates the signal. A duplicate is reported as stored
--!   name        the signal's name as JSON, which `SignalHead.VALIDATED` may follow
--!   value       its value, with its `Encoding`
--! returns: a `SignalCode` per signal

local job_record = require('lib/job_record')
local permissions = require('lib/permissions')
local add_waiting = require('jobs/waiting/add_waiting')
local checkpoint_store = require('steps/checkpoint_store')
local feed_moves = require('streams/feed_moves')
local partition_queue = Variant.TOPIC and require('topics/partition_queue')

-- Redis does not roll back a script that fails, so these checks come before the first write.
for _, set in ipairs({ Key.ready, Key.scheduled, Key.retrying, Key.waiting_index, Key.deadlines, Key.step_index }) do
  AssertType.sorted_set(set)
end
if Variant.TOPIC then partition_queue.check_keys() end
permissions.check(Key.definitions, permissions.MOVE_COMMANDS)
local queue = { move_feed = feed_moves.recorder }

-- Adds the option `resumed` to a job's definition, which tells the worker to load its signals. A job's first claim
-- reads only the definition, so the worker would not otherwise know of them.
local function mark_resumed(id, definition)
  local first_lines, options, options_end = Definition.split_at_options(definition)
  if not first_lines then return end
  -- Insert the option as the first field of the JSON object.
  local other_options = #options > Definition.EMPTY_OPTIONS_LENGTH and ',' .. string.sub(options, 2) or '}'
  local new_options = Definition.RESUMED_OPTIONS_START .. other_options
  redis.call('HSET', Key.definitions, id, first_lines .. new_options .. string.sub(definition, options_end))
end

-- `step_header` describes a job's signals (see checkpoint_headers.lua). Its `unconsumed` is a list such as `,1,3,`.
local function unconsumed_count(step_header)
  local _, count = string.gsub(step_header.unconsumed, '%d+', '')
  return count
end

-- Each name in `awaited_names` follows a line feed.
local function awaits(step_header, head)
  local name = string.match(head, '^".*"') or head
  return string.find(step_header.awaited_names .. '\n', '\n' .. name .. '\n', 1, true)
end

-- The store writes only at the end, so duplicates within this call are tracked here.
local is_seen_in_call = {}

-- Stores one signal, and wakes its job if the job is suspended and awaits that name. Returns a `SignalCode`.
local function send_signal(id, signal_key, name, value)
  local definition, run_record = redis.call('HGET', Key.definitions, id), redis.call('HGET', Key.runs, id)
  if not definition then return SignalCode.NOT_FOUND end
  local header, run = job_record.parse_header(definition), run_record and job_record.parse_run(run_record)
  if not header or (run_record and not run) then return SignalCode.CORRUPT end
  if run and RunRecord.is_finished(run_record) then return SignalCode.JOB_FINISHED end

  local step_header, key_digest = checkpoint_store.open(id), redis.sha1hex(signal_key)
  if step_header.is_corrupt then return SignalCode.CORRUPT end
  local seen_field = StepFieldName.of(StepField.SEEN_KEY, key_digest, id)
  if is_seen_in_call[seen_field] or redis.call('HEXISTS', Key.steps, seen_field) == 1 then return SignalCode.STORED end
  if unconsumed_count(step_header) >= tonumber(unconsumed_max) then return SignalCode.TOO_MANY end

  local was_claimed = run and run.token ~= ''
  if step_header.is_new and step_header.signal_count == 0 and not was_claimed then mark_resumed(id, definition) end
  is_seen_in_call[seen_field] = true
  checkpoint_store.signal(step_header, name .. '\n' .. value, key_digest)

  if not (run and awaits(step_header, name)) then return SignalCode.STORED end
  local was_suspended = redis.call('ZREM', Key.scheduled, job_record.delayed_member(id, header)) == 1
  if not was_suspended then return SignalCode.STORED end
  add_waiting.make_due(queue, id, header, run)
  return SignalCode.WOKE_JOB
end

local codes = {}
for arg_index = args_read + 1, #ARGV, ArgCount.SIGNAL do
  codes[#codes + 1] = send_signal(unpack(ARGV, arg_index, arg_index + (ArgCount.SIGNAL - 1)))
end
checkpoint_store.save()
feed_moves.write()
if Variant.TOPIC then partition_queue.fill_heads() end
return table.concat(codes)
