-- `key_order` says in which order claims visit the concurrency keys that have parked jobs. Its scores form three bands:
--   HEAD: `<inverted priority 10><run_at 13><sequence 14><key>` of a key's first job, in a queue that is not fair.
--   0 to BLOCKED: `<digest><key>`, scored by its turn in a fair queue. The least recently served key is first.
--   BLOCKED and above: `<digest><key>`, scored by when its pause or rate limit allows a start (see key_state.lua).
--
-- A number after a field name is the field's width. `<digest>` is the key's SHA-1, which prefixes its jobs in `parked`.
--
-- Every key with parked jobs has a member. Cancelling a job does not update the set, so a claim that finds an outdated
-- member corrects it. Jobs without a key use the empty key.
local HEAD = '-1'
local BLOCKED = 1000000000000000
-- In a Redis range, `(` makes the bound exclusive.
local BELOW_BLOCKED = '(1000000000000000'

-- Returns the score of the last key in the rotation, or 0 if the rotation is empty.
local function last_turn()
  return tonumber(redis.call('ZREVRANGEBYSCORE', key_order, BELOW_BLOCKED, '0', 'WITHSCORES', 'LIMIT', 0, 1)[2]) or 0
end

-- Adds keys to the end of the rotation, and returns how many were new. A key that has a turn or is blocked stays where
-- it is, so enqueueing never moves a key forward.
local function join_rotation(members)
  if #members == 0 then return 0 end
  local turn, added = last_turn(), 0
  for chunk_start = 1, #members, CHUNK do
    local scored_members = {}
    for index = chunk_start, math.min(#members, chunk_start + CHUNK - 1) do
      add(scored_members, turn + index, members[index])
    end
    added = added + redis.call('ZADD', key_order, 'NX', unpack(scored_members))
  end
  return added
end
