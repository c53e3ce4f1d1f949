-- Appends the new jobs of an enqueue to their sequences. advance_sequences.lua explains how they are stored.
--@include lib/batch

AssertType.sorted_set(Key.sequences)
AssertType.hash(Key.sequence_positions)
-- The sequences that this call has appended to, and the arguments of the commands in `save_sequences`.
local digest_by_sequence_key, new_members, new_positions = {}, {}, {}

-- Returns whether the job has to wait for an earlier job. `number` is its sequence number in the queue.
local function join_sequence(id, key, number)
  local digest, must_wait = digest_by_sequence_key[key], true
  if not digest then
    digest = Digest.short(redis.sha1hex(key))
    digest_by_sequence_key[key] = digest
    must_wait = SequenceMember.first(Key.sequences, digest) ~= nil
  end
  add_pair(new_members, '0', digest .. number .. id)
  add_pair(new_positions, id, digest .. number)
  return must_wait
end

local function save_sequences()
  batch_write('ZADD', Key.sequences, new_members)
  batch_write('HSET', Key.sequence_positions, new_positions)
end
