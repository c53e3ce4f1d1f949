--@include jobs/ack/ack
--@include jobs/waiting/place_job
--@include jobs/ack/ack_other_arguments
-- Applies acks other than completions, one at a time. APPLY has one function per kind of ack. Each takes the ack (see
-- ack_other_arguments.lua), the job's parsed `run` record, which it updates, and the header of the job's definition.
-- The states of a `run` record are Q queued, W waiting, X running with a cancellation request, K cancelled and D dead.
local APPLY = {}
--@include steps/suspend_job

-- Schedules a job that was released with a delay.
local function snooze(ack, job, header)
  -- The signals that an earlier suspension awaited must not wake the job.
  if redis.call('HEXISTS', steps, 'h ' .. ack.id) == 1 then
    checkpoint_store().open(ack.id).awaits = ''
    Checkpoints.save()
  end
  job.crashes, job.state, job.run_at = '0', 'W', string.format('%.0f', now + ack.extra)
  place_delayed(scheduled, ack.id, header, job.run_at)
end

function APPLY.release(ack, job, header)
  if ack.outcome ~= '' then add_attempt(ack.id, job, 'released', ack.duration, '') end
  -- @guard redis-release-refunds-attempt
  job.attempts = job.attempts - 1
  if ack.extra ~= '' then return snooze(ack, job, header) end
  job.state = 'Q'
  -- The backend claimed this job, but the worker has no handler for it. A job without attempts or checkpoints is reset
  -- to never claimed, so that a debounced enqueue can still replace it.
  if ack.terms == 'unhandled' then
    local has_attempts = redis.call('HEXISTS', history, ack.id) == 1
    local has_checkpoints = redis.call('HEXISTS', steps, 'h ' .. ack.id) == 1
    if not (has_attempts or has_checkpoints) then
      job.token, job.started = '', ''
    end
  end
  place_ready(ack.id, header, job.run_at)
end

function APPLY.requeue(ack, job, header)
  add_attempt(ack.id, job, ack.outcome, '', ack.failure)
  redis.call('HSET', failures, ack.id, ack.failure)
  job.crashes, job.state = ack.crashes, 'Q'
  place_ready(ack.id, header, job.run_at)
end

function APPLY.retry(ack, job, header)
  add_attempt(ack.id, job, ack.outcome, ack.duration, ack.failure)
  redis.call('HSET', failures, ack.id, ack.failure)
  redis.call('HSET', terms, ack.id, ack.terms)
  job.crashes, job.state, job.run_at = ack.crashes, 'W', string.format('%.0f', now + ack.extra)
  place_delayed(retrying, ack.id, header, job.run_at)
end

-- `crashes` is empty for a job that is dead-lettered because its definition is corrupt.
function APPLY.dead(ack, job)
  add_attempt(ack.id, job, ack.outcome, ack.duration, ack.failure)
  redis.call('HSET', failures, ack.id, ack.failure)
  if ack.crashes ~= '' then job.crashes = ack.crashes end
  job.state = 'D'
end

function APPLY.cancel(ack, job)
  add_attempt(ack.id, job, 'cancelled', ack.duration, ack.failure)
  redis.call('HSET', failures, ack.id, ack.failure)
  job.state = 'K'
end

-- Returns the ack result (see ack.lua). The reaper sets `ack.is_reaped`: its ack applies only if the lease has expired,
-- and revokes the token.
local function ack_other(ack)
  local is_reaped = ack.is_reaped
  local run_text = redis.call('HGET', run, ack.id)
  if not run_text or not holds_lease(run_text, ack.token) then
    -- A release with a delay schedules the job, as a wait does.
    local kind = ack.kind == 'release' and ack.extra ~= '' and 'wait' or ack.kind
    local result = unapplied_result(ack.id, run_text, ack.token, kind)
    -- The reaper uses the worker's token, so an ack that is already applied may be the worker's. Report a lost lease.
    if is_reaped and result == 's' then return 'l' end
    return result
  end
  local def = redis.call('HGET', defs, ack.id)
  if not def then return 'g' end
  -- @guard redis-reap-checks-expiry
  if is_reaped and tonumber(redis.call('ZSCORE', leases, ack.id) or 0) > now then return 'l' end
  local job, header, kind, result = parse_run(run_text), parse_header(def), ack.kind, 'a'
  if not job then return 'l' end
  local would_run_again = kind == 'retry' or kind == 'release' or kind == 'requeue' or kind == 'wait'
  -- @guard redis-ack-honours-cancellation
  if job.state == 'X' and would_run_again then
    kind, result = 'cancel', 'c'
  end
  -- A job with a corrupt definition cannot be queued again.
  if not header and kind ~= 'cancel' then
    kind, ack.extra = 'dead', 'STORE_CORRUPT'
  end
  -- @guard redis-failure-removes-lease
  redis.call('ZREM', leases, ack.id)
  APPLY[kind](ack, job, header)
  -- @guard redis-reap-clears-token
  if is_reaped then job.token = revoked_token(job.token) end
  if kind == 'dead' then
    finish(ack.id, job, { set = dlq, state = 'D', keep_ms = ack.keep_ms, code = ack.extra })
  elseif kind == 'cancel' then
    finish(ack.id, job, { set = cancelled, state = 'K', keep_ms = ack.keep_ms, code = '' })
  else
    job.updated = now_text
    redis.call('HSET', run, ack.id, format_run(job))
  end
  return result
end
