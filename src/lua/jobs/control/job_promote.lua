-- Makes scheduled and retrying jobs due now. An id may be followed by a line feed and the job's `releasedBy`.
--
--! keys: meta definitions runs history ready scheduled retrying waiting_index deadlines steps step_index feed
--! args per job:
--!   id  or a marker for the following jobs, which gets no code: `/keep-waits`, or a slash and `delayedBy`
--! returns: a `PromoteCode` per job
--! flags: allow-oom

local clock = require('lib/clock')
local job_record = require('lib/job_record')
local permissions = require('lib/permissions')
local add_waiting = require('jobs/waiting/add_waiting')
local checkpoint_store = require('steps/checkpoint_store')
local suspension = require('steps/suspension')
local feed_moves = require('streams/feed_moves')
local partition_queue = Variant.TOPIC and require('topics/partition_queue')

-- Returns the job's `PromoteCode`.
local function promote_job(queue, argument, keeps_waits, delayed_by)
  local id, released_by = string.match(argument, '^(.*)\n(%d+)$')
  id = id or argument
  local definition, run_record = redis.call('HGET', Key.definitions, id), redis.call('HGET', Key.runs, id)
  if not definition then return PromoteCode.NOT_FOUND end
  local header, stored_run = job_record.parse_header(definition), run_record and job_record.parse_run(run_record)
  if not header or (run_record and not stored_run) then return PromoteCode.CORRUPT end

  local member = job_record.delayed_member(id, header)
  local scheduled_at = redis.call('ZSCORE', Key.scheduled, member)
  -- A job with this score waits for another job to finish, not for a time.
  if scheduled_at == Time.NEVER then return PromoteCode.INVALID_STATE end
  local is_delayed_by_run = scheduled_at and stored_run and stored_run.state == RunState.WAITING
  if is_delayed_by_run and keeps_waits then return PromoteCode.INVALID_STATE end
  if released_by then
    local is_released = stored_run and scheduled_at and tonumber(scheduled_at) > clock.now
    if not is_released or Token.epoch(stored_run.token) ~= released_by then return PromoteCode.INVALID_STATE end
  end
  if delayed_by then
    local due_at = scheduled_at or redis.call('ZSCORE', Key.retrying, member)
    local epoch = stored_run and Token.epoch(stored_run.token) or 0
    if not due_at or tonumber(due_at) <= clock.now or tonumber(epoch) ~= delayed_by then
      return PromoteCode.INVALID_STATE
    end
  end
  local removed_count = redis.call('ZREM', Key.scheduled, member) + redis.call('ZREM', Key.retrying, member)
  if removed_count == 0 then return PromoteCode.INVALID_STATE end

  local run = stored_run or add_waiting.first_run(header)
  -- A job that is suspended in a sleep or wait step gets a signal with an empty name, which ends that step.
  if is_delayed_by_run and not released_by and suspension.is_suspended(id, run) then
    -- A signal is `<name as JSON>\n<value>`.
    checkpoint_store.signal(checkpoint_store.open(id), '""\n' .. Encoding.UNDEFINED)
  end
  add_waiting.make_due(queue, id, header, run)
  return PromoteCode.PROMOTED
end

-- Redis does not roll back a script that fails, so check the keys before the first write.
for _, set in ipairs({ Key.ready, Key.scheduled, Key.retrying, Key.waiting_index, Key.deadlines, Key.step_index }) do
  AssertType.sorted_set(set)
end
AssertType.hash(Key.steps)
AssertType.hash(Key.history)
if Variant.TOPIC then partition_queue.check_keys() end
permissions.check(Key.definitions, permissions.MOVE_COMMANDS)
local queue = { move_feed = feed_moves.recorder }

local codes, keeps_waits, delayed_by = {}, false, nil
for _, id in ipairs(ARGV) do
  if id == '/keep-waits' then
    keeps_waits = true
  elseif string.find(id, '^/%d+$') then
    delayed_by = tonumber(string.sub(id, 2))
  else
    codes[#codes + 1] = promote_job(queue, id, keeps_waits, delayed_by)
  end
end
checkpoint_store.save()
feed_moves.write() -- the state changes that `make_due` has buffered for the job event feed
if Variant.TOPIC then partition_queue.fill_heads() end
return table.concat(codes)
