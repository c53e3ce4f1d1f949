-- An ack reports how an attempt ended. It is applied only if its fencing token, which the claim issued, still holds the
-- job's lease. This file has what all kinds of ack share: the reason why one was not applied.

local job_record = require('lib/job_record')
local free_keys = require('deduplication/free_keys')
local lease_token = require('jobs/lease/lease_token')

-- Returns the `AckCode` of an ack whose token does not hold the lease. A resend gets ALREADY_APPLIED.
local function unapplied_result(queue, id, run_record, token, kind)
  local definition = redis.call('HGET', Key.definitions, id)
  if not definition then
    -- The job was deleted by hand while it ran. Free its slot in the queue's limits, and its deduplication key.
    redis.call('ZREM', Key.leases, id)
    free_keys.free(queue, { id })
    return AckCode.GONE
  end
  if not run_record or not lease_token.has_token(run_record, token) then return AckCode.LEASE_LOST end
  -- The token matches, but its attempt has ended. The ack is a resend if the job is in a state that this kind of ack
  -- leads to. Each state is one letter, so a string serves as a set. This mirrors STATES_AFTER in rules.ts.
  -- CANCELLED is listed for other kinds too, because a pending cancellation overrides an ack that would rerun the job.
  local STATES_AFTER = {
    complete = RunState.COMPLETED,
    retry = RunState.WAITING .. RunState.QUEUED .. RunState.CANCELLED,
    dead = RunState.DEAD,
    cancel = RunState.CANCELLED,
    release = RunState.QUEUED .. RunState.WAITING .. RunState.CANCELLED,
    yield = RunState.QUEUED .. RunState.CANCELLED,
    requeue = RunState.QUEUED .. RunState.WAITING,
    wait = RunState.WAITING .. RunState.QUEUED .. RunState.CANCELLED,
  }
  local state = RunRecord.state(run_record)
  if not string.find(STATES_AFTER[kind], state, 1, true) then return AckCode.LEASE_LOST end
  -- Both a retry and a wait lead to WAITING, so the set that holds the job shows which one was applied.
  local header = state == RunState.WAITING and job_record.parse_header(definition)
  if header then
    local member = job_record.delayed_member(id, header)
    if kind ~= 'retry' and redis.call('ZSCORE', Key.retrying, member) then return AckCode.LEASE_LOST end
    if kind ~= 'wait' and redis.call('ZSCORE', Key.scheduled, member) then return AckCode.LEASE_LOST end
  end
  return AckCode.ALREADY_APPLIED
end

return { unapplied_result = unapplied_result }
