--@include lib/batch
--@include jobs/lease/lease_token
--@include jobs/ack/finish
-- Shared code for acks. Each ack is fenced by its full token, which is compared before anything is written.
-- Ack results: a applied, s already applied, c turned into a cancellation, l lease lost, g gone.
local ack_results = {}
-- The leases of completed jobs are removed last. A sorted set that is emptied and refilled is rebuilt in its slow
-- compact encoding, which added 0.3 ms to a call with 200 jobs (measured 2026-11-30).
local completed_leases = {}
-- The states that a job can be in after each kind of ack, used to recognise a resend. See STATES_AFTER in rules.ts.
local STATES_AFTER =
  { complete = 'C', retry = 'WQK', dead = 'D', cancel = 'K', release = 'QWK', requeue = 'QW', wait = 'WQK' }

-- Returns the result of an ack whose token does not hold the lease: g, l, or s if the ack is a resend.
local function unapplied_result(id, run_text, token, kind)
  local def = redis.call('HGET', defs, id)
  if not def then
    -- The job was deleted by hand while it ran. Free its slot in the queue's limits, and its key.
    redis.call('ZREM', leases, id)
    free_keys({ id })
    return 'g'
  end
  if not run_text or not has_token(run_text, token) then return 'l' end
  local state = string.sub(run_text, 1, 1)
  if not string.find(STATES_AFTER[kind], state, 1, true) then return 'l' end
  -- Retries and suspensions both leave the state W, so the set that holds the job shows which one was applied.
  local header = state == 'W' and parse_header(def)
  if header then
    local member = delayed_member(id, header)
    if kind ~= 'retry' and redis.call('ZSCORE', retrying, member) then return 'l' end
    if kind ~= 'wait' and redis.call('ZSCORE', scheduled, member) then return 'l' end
  end
  return 's'
end

-- Completes jobs that are not retained, in a queue without dependencies. The arguments are pairs of id and token.
local function ack_unretained(count)
  local ids, completed_ids, completed_count, result_offset, args = {}, {}, 0, #ack_results, ARGV
  for index = 1, count do
    ids[index] = args[args_read + index * 2 - 1]
  end
  local run_texts = read('HMGET', run, ids)
  for index = 1, count do
    local id, run_text, token = ids[index], run_texts[index], args[args_read + index * 2]
    if run_text and holds_lease(run_text, token) then
      completed_count = completed_count + 1
      ack_results[result_offset + index], completed_ids[completed_count] = 'a', id
--@if dependencies
      -- Compacts the list in place, so that it matches `completed_ids`.
      run_texts[completed_count] = run_text
--@end
    else
      ack_results[result_offset + index] = unapplied_result(id, run_text, token, 'complete')
    end
  end
  args_read = args_read + count * 2
  if #completed_ids == 0 then return end
  -- These acks are applied first, so the list is still empty.
  completed_leases = completed_ids
--@if dependencies
  record_completed(completed_ids, run_texts)
--@end
  delete_records(completed_ids)
end
