-- Appends the new jobs of an enqueue to their sequences. A sequence is the jobs that share a sequence key. They run one
-- at a time, in enqueue order. The enqueue calls `join` per job, and then `save`.
--
-- - `Key.sequences` is a sorted set with a member `<digest of the key><number><id>` per unfinished job. The number
--   counts the jobs of the queue, so each sequence is one range in enqueue order.
-- - `Key.sequence_positions` maps a job's id to its position, `<digest><number>`.

local bulk = require('lib/bulk')
local sequence_history = require('sequences/sequence_history')

-- Redis does not roll back a script that fails, so call this before the first write.
local function check_keys()
  AssertType.sorted_set(Key.sequences)
  AssertType.sorted_set(Key.sequence_history)
  AssertType.hash(Key.sequence_positions)
end

-- The last `SequenceMember` of each sequence that this call has appended to, and the arguments for `save`.
local last_member_by_key, new_members, new_positions, history_members = {}, {}, {}, {}

-- Gives a replay the position of its source, if that dead letter holds the sequence. Returns whether it does.
local function replace_holder(id, digest, hold_flag, source)
  local stored = redis.call('HGET', Key.sequence_positions, source) or ''
  local is_holding = SequenceMember.after_position(stored) == SequenceHold.HOLDING
  if not is_holding or SequenceMember.digest(stored) ~= digest then return false end
  local position = SequenceMember.position(stored)
  -- These writes cannot wait for `save`, because the later jobs of this call must see them.
  redis.call('ZREM', Key.sequences, position .. source)
  redis.call('ZADD', Key.sequences, Score.LEXICAL, position .. id)
  redis.call('HDEL', Key.sequence_positions, source)
  bulk.add_pair(new_positions, id, position .. hold_flag)
  return true
end

-- Appends a job, and returns whether it has to wait for an earlier job.
local function join(id, key, number, hold_argument)
  local predecessor = last_member_by_key[key]
  -- A member starts with the digest, so a known member saves hashing the key again.
  local digest = SequenceMember.digest(predecessor or redis.sha1hex(key))
  history_members[#history_members + 1] = digest .. number .. id
  local hold_flag, source = '', ''
  if hold_argument ~= '' then
    hold_flag, source = SequenceHold.argument_fields(hold_argument)
  end
  if source ~= '' and replace_holder(id, digest, hold_flag, source) then return false end
  if not predecessor then
    -- Read the last stored member of the sequence.
    local max, min = '(' .. digest .. SortsAfter.DIGITS, '[' .. digest
    predecessor = redis.call('ZRANGE', Key.sequences, max, min, 'BYLEX', 'REV', 'LIMIT', '0', '1')[1]
  end
  last_member_by_key[key] = digest .. number .. id
  bulk.add_pair(new_members, Score.LEXICAL, last_member_by_key[key])
  bulk.add_pair(new_positions, id, digest .. number .. hold_flag)
  return predecessor ~= nil
end

local function save()
  sequence_history.add(history_members)
  bulk.write('ZADD', Key.sequences, new_members)
  bulk.write('HSET', Key.sequence_positions, new_positions)
end

return { check_keys = check_keys, join = join, save = save }
