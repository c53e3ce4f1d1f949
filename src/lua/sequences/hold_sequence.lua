-- A dead letter holds its sequence by remaining its first member, so that the other jobs stay blocked. Deleting the
-- dead letter releases the next job (advance_sequences.lua), and a replay takes its position (join_sequences.lua).

local function is_holding(id)
  return SequenceMember.after_position(redis.call('HGET', Key.sequence_positions, id) or '') == SequenceHold.HOLDING
end

-- Call it for a job that is being dead-lettered. Returns whether the job now holds its sequence.
local function try_hold(id, is_held_by_ack)
  local stored = redis.call('HGET', Key.sequence_positions, id)
  if not stored or not (is_held_by_ack or SequenceMember.after_position(stored) == SequenceHold.IF_DEAD) then
    return false
  end
  local position = SequenceMember.position(stored)
  local head = redis.call('ZRANGEBYLEX', Key.sequences, '[' .. SequenceMember.digest(stored), '+', 'LIMIT', '0', '1')[1]
  if head ~= position .. id then return false end
  redis.call('HSET', Key.sequence_positions, id, position .. SequenceHold.HOLDING)
  return true
end

return { is_holding = is_holding, try_hold = try_hold }
