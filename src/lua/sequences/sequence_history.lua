-- The index that lists the unfinished and retained jobs of one sequence. A sequence is the jobs that share a key.
-- `Key.sequence_history` has a member `<digest of the key><job number><id>` from a job's enqueue until its deletion.
--
-- If `Meta.HAS_SEQUENCES` is `SequenceHistory.INCOMPLETE`, jobs are missing from the index, and lists scan the queue
-- until maintenance has rebuilt it. A stored index can also have members of deleted jobs, which `sweep` removes.

local bulk = require('lib/bulk')

local function add(members)
  local scored_members, positions = {}, {}
  for _, member in ipairs(members) do
    bulk.add_pair(scored_members, Score.LEXICAL, member)
    bulk.add_pair(positions, SequenceHistory.FIELD_PREFIX .. SequenceMember.id(member), SequenceMember.position(member))
  end
  bulk.write('ZADD', Key.sequence_history, scored_members)
  bulk.write('HSET', Key.sequence_positions, positions)
end

local function remove(ids)
  local fields, members = {}, {}
  for index, id in ipairs(ids) do
    fields[index] = SequenceHistory.FIELD_PREFIX .. id
  end
  for index, position in ipairs(bulk.read('HMGET', Key.sequence_positions, fields)) do
    if position then members[#members + 1] = position .. ids[index] end
  end
  if #members == 0 then return end
  bulk.write('ZREM', Key.sequence_history, members)
  bulk.write('HDEL', Key.sequence_positions, fields)
end

-- Checks the next page of members, and returns whether any belonged to a deleted job.
local function sweep(page_size)
  local cursor = redis.call('HGET', Key.meta, Meta.HISTORY_CURSOR)
  local from = cursor and '(' .. cursor or '-'
  local members = redis.call('ZRANGEBYLEX', Key.sequence_history, from, '+', 'LIMIT', 0, page_size)
  local stale_members, stale_fields = {}, {}
  for _, member in ipairs(members) do
    local id = SequenceMember.id(member)
    if redis.call('HEXISTS', Key.definitions, id) == 0 then
      table.insert(stale_members, member)
      table.insert(stale_fields, SequenceHistory.FIELD_PREFIX .. id)
    end
  end
  bulk.write('ZREM', Key.sequence_history, stale_members)
  bulk.write('HDEL', Key.sequence_positions, stale_fields)
  if #members == page_size then
    redis.call('HSET', Key.meta, Meta.HISTORY_CURSOR, members[#members])
  elseif cursor then
    redis.call('HDEL', Key.meta, Meta.HISTORY_CURSOR)
  end
  return #stale_members > 0
end

return { add = add, remove = remove, sweep = sweep }
