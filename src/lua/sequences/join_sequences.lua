-- Appends the new jobs of an enqueue to their sequences. advance_sequences.lua explains how they are stored.
--@include lib/batch

AssertType.sorted_set(Key.sequences)
AssertType.hash(Key.sequence_positions)
-- The last `SequenceMember` of each sequence that this call has appended to, and the arguments for `save_sequences`.
local last_member_by_key, new_members, new_positions = {}, {}, {}

-- Returns whether the job has to wait for an earlier job. `number` is its sequence number in the queue.
local function join_sequence(id, key, number, spec)
  local previous = last_member_by_key[key]
  local digest = SequenceMember.digest(previous or redis.sha1hex(key))
  if not previous then
    local max, min = '(' .. digest .. SortsAfter.DIGITS, '[' .. digest
    previous = redis.call('ZRANGE', Key.sequences, max, min, 'BYLEX', 'REV', 'LIMIT', '0', '1')[1]
  end
  last_member_by_key[key] = digest .. number .. id
  add_pair(new_members, '0', last_member_by_key[key])
  add_pair(new_positions, id, digest .. number)
  if previous and spec.priority == '0' and spec.run_at <= now then
    add_pair(new_positions, SequenceMember.id(previous), SequenceMember.position(previous) .. number .. id)
  end
  return previous ~= nil
end

local function save_sequences()
  batch_write('ZADD', Key.sequences, new_members)
  batch_write('HSET', Key.sequence_positions, new_positions)
end
