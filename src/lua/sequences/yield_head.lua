-- Moves jobs to the front of a sequence whose running head yields its place. advance_sequences.lua explains the terms.

local bulk = require('lib/bulk')
local add_waiting = require('jobs/waiting/add_waiting')
local advance_sequences = require('sequences/advance_sequences')

-- Moves those of `ids` that are in the head's sequence to its front. Returns the job that is now first.
local function move_to_front(head_position, ids)
  local digest = SequenceMember.digest(head_position)
  -- The head has the lowest number of its sequence, so counting down from it passes every other job.
  local countdown = tonumber(SequenceMember.countdown(head_position)) or SequenceMember.COUNTDOWN_START
  local positions = bulk.read('HMGET', Key.sequence_positions, ids)
  local old_members, new_members, new_positions, first_id = {}, {}, {}, nil
  for index = #ids, 1, -1 do
    local id, position = ids[index], positions[index]
    if position and SequenceMember.digest(position) == digest then
      countdown, first_id = countdown - 1, id
      local moved = digest .. SequenceMember.moved_number(countdown)
      old_members[#old_members + 1] = SequenceMember.position(position) .. id
      bulk.add_pair(new_members, Score.LEXICAL, moved .. id)
      bulk.add_pair(new_positions, id, moved .. SequenceMember.after_position(position))
    end
  end
  bulk.write('ZREM', Key.sequences, old_members)
  bulk.write('ZADD', Key.sequences, new_members)
  bulk.write('HSET', Key.sequence_positions, new_positions)
  return first_id
end

-- `front` has one id per line, including that of the head. Returns whether the head is now blocked behind another job.
local function apply(queue, head_id, header, front)
  local head_position = redis.call('HGET', Key.sequence_positions, head_id)
  if not head_position then return false end
  local ids = {}
  for id in string.gmatch(front, '[^\n]+') do
    -- A job that was deleted by hand must not become the head.
    if redis.call('HEXISTS', Key.definitions, id) == 1 then ids[#ids + 1] = id end
  end
  if move_to_front(head_position, ids) == head_id then return false end
  add_waiting.add_delayed({ move_feed = false }, Key.scheduled, head_id, header, tonumber(Time.NEVER))
  if queue.move_feed then queue.move_feed.add_move(head_id, FeedState.BLOCKED) end
  if advance_sequences.advance(queue, { head_position }) then queue.has_released = true end
  return true
end

return { apply = apply }
