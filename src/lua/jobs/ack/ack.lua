--@include lib/batch
--@include jobs/lease/lease_token
--@include jobs/ack/finish
-- How attempts end, each guarded by its whole token: all is compared before anything is written.
-- Verdicts: a applied, s same settlement applied before, c became a cancellation, l lease lost, g gone.
local verdicts = {}
-- Leases of what completed, removed last: a set that is emptied and filled again is rebuilt in its slow small form, which made a
-- turn of 200 jobs 0.3 ms longer (2026-11-30).
local completed_leases = {}
-- States in which a job may be found after its own settlement: then it is known as repeated. See STATES_AFTER in rules.ts.
local AFTER = { complete = 'C', retry = 'WQK', dead = 'D', cancel = 'K', release = 'QWK', requeue = 'QW', wait = 'WQK' }

local function missed(id, text, token, kind)
  local def = redis.call('HGET', defs, id)
  if not def then
    -- Somebody deleted it by hand while it ran: its place in the limits of the lane is free.
    redis.call('ZREM', leases, id)
    return 'g'
  end
  if not text or not has_token(text, token) then return 'l' end
  local state = string.sub(text, 1, 1)
  if not string.find(AFTER[kind], state, 1, true) then return 'l' end
  local head = state == 'W' and header_of(def)
  if head then
    local member = delayed_member(id, head)
    if kind ~= 'retry' and redis.call('ZSCORE', retrying, member) then return 'l' end
    if kind ~= 'wait' and redis.call('ZSCORE', scheduled, member) then return 'l' end
  end
  return 's'
end

-- Completed jobs of which nothing is kept: pairs of id and token.
local function settle_forgotten(count)
  local ids, done, ended, before, args = {}, {}, 0, #verdicts, ARGV
  for index = 1, count do ids[index] = args[args_read + index * 2 - 1] end
  local texts = read('HMGET', run, ids)
  for index = 1, count do
    local id, text, token = ids[index], texts[index], args[args_read + index * 2]
    if text and is_held(text, token) then
      ended = ended + 1
      verdicts[before + index], done[ended] = 'a', id
    else
      verdicts[before + index] = missed(id, text, token, 'complete')
    end
  end
  args_read = args_read + count * 2
  if #done == 0 then return end
  -- These are the first that a turn settles.
  completed_leases = done
  delete_jobs(done)
end
