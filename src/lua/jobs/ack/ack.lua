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
local STATES_AFTER = { complete = 'C', retry = 'WQK', dead = 'D', cancel = 'K', release = 'QWK', requeue = 'QW', wait = 'WQK' }

local function unapplied_result(id, text, token, kind)
  local def = redis.call('HGET', defs, id)
  if not def then
    -- The job was deleted by hand while it ran. Free its slot in the queue's limits, and its key.
    redis.call('ZREM', leases, id)
    free_keys({ id })
    return 'g'
  end
  if not text or not has_token(text, token) then return 'l' end
  local state = string.sub(text, 1, 1)
  if not string.find(STATES_AFTER[kind], state, 1, true) then return 'l' end
  local header = state == 'W' and parse_header(def)
  if header then
    local member = delayed_member(id, header)
    if kind ~= 'retry' and redis.call('ZSCORE', retrying, member) then return 'l' end
    if kind ~= 'wait' and redis.call('ZSCORE', scheduled, member) then return 'l' end
  end
  return 's'
end

-- Completes jobs that are not retained. The arguments are pairs of id and token.
local function ack_unretained(count)
  local ids, done, finished, before, args = {}, {}, 0, #ack_results, ARGV
  for index = 1, count do ids[index] = args[args_read + index * 2 - 1] end
  local texts = read('HMGET', run, ids)
  for index = 1, count do
    local id, text, token = ids[index], texts[index], args[args_read + index * 2]
    if text and holds_lease(text, token) then
      finished = finished + 1
      ack_results[before + index], done[finished] = 'a', id
    else
      ack_results[before + index] = unapplied_result(id, text, token, 'complete')
    end
  end
  args_read = args_read + count * 2
  if #done == 0 then return end
  -- These acks are applied first, so the list is still empty.
  completed_leases = done
  delete_jobs(done)
end
