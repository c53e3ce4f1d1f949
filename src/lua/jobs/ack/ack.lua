-- Shared code for acks. Each ack is fenced by its full token, which is compared before anything is written.
--@include lib/batch jobs/lease/lease_token jobs/ack/finish

-- The `AckCode` of each ack so far.
local ack_results = {}
-- The leases of completed jobs are removed last. A sorted set that is emptied and refilled is rebuilt in its slow
-- compact encoding, which added 0.3 ms to a call with 200 jobs (measured 2026-11-30).
local completed_leases = {}
-- The states that a job can be in after each kind of ack, used to recognise a resend. See STATES_AFTER in rules.ts.
local STATES_AFTER = {
  complete = RunState.COMPLETED,
  retry = RunState.WAITING .. RunState.QUEUED .. RunState.CANCELLED,
  dead = RunState.DEAD,
  cancel = RunState.CANCELLED,
  release = RunState.QUEUED .. RunState.WAITING .. RunState.CANCELLED,
  requeue = RunState.QUEUED .. RunState.WAITING,
  wait = RunState.WAITING .. RunState.QUEUED .. RunState.CANCELLED,
}

-- Returns the `AckCode` of an ack whose token does not hold the lease. A resend gets ALREADY_APPLIED.
local function unapplied_result(id, run_record, token, kind)
  local definition = redis.call('HGET', Key.definitions, id)
  if not definition then
    -- The job was deleted by hand while it ran. Free its slot in the queue's limits, and its key.
    redis.call('ZREM', Key.leases, id)
    free_dedupe_keys({ id })
    return AckCode.GONE
  end
  if not run_record or not has_token(run_record, token) then return AckCode.LEASE_LOST end
  local state = RunRecord.state(run_record)
  if not string.find(STATES_AFTER[kind], state, 1, true) then return AckCode.LEASE_LOST end
  -- Retries and suspensions have the same state, so the set that holds the job shows which one was applied.
  local header = state == RunState.WAITING and parse_header(definition)
  if header then
    local member = delayed_member(id, header)
    if kind ~= 'retry' and redis.call('ZSCORE', Key.retrying, member) then return AckCode.LEASE_LOST end
    if kind ~= 'wait' and redis.call('ZSCORE', Key.scheduled, member) then return AckCode.LEASE_LOST end
  end
  return AckCode.ALREADY_APPLIED
end

-- Completes jobs that are not retained, in a queue without dependencies. The arguments are pairs of id and token.
local function ack_unretained(count)
  local ids, completed_ids, completed_count = {}, {}, 0
  local result_offset, args = #ack_results, ARGV
  for index = 1, count do
    ids[index] = args[args_read + index * 2 - 1]
  end
  local run_records = batch_read('HMGET', Key.runs, ids)
  for index = 1, count do
    local id, run_record, token = ids[index], run_records[index], args[args_read + index * 2]
    if run_record and holds_lease(run_record, token) then
      completed_count = completed_count + 1
      ack_results[result_offset + index], completed_ids[completed_count] = AckCode.APPLIED, id
--@if dependencies
      -- Compacts the list in place, so that it matches `completed_ids`.
      run_records[completed_count] = run_record
--@end
    else
      ack_results[result_offset + index] = unapplied_result(id, run_record, token, 'complete')
    end
  end
  args_read = args_read + count * ArgCount.UNRETAINED_ACK
  if #completed_ids == 0 then return end
  -- These acks are applied first, so the list is still empty.
  completed_leases = completed_ids
--@if dependencies
  record_completed(completed_ids, run_records)
--@end
  delete_records(completed_ids)
end
