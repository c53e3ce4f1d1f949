-- Applies the effects of completed jobs: it writes entity records, and saves new jobs in the queue's outbox, from where
-- backends/redis/sequences/outbox.ts relays them. Each effect has four arguments:
-- - position: the ack that it belongs to, counted from 1.
-- - code: an `EffectCode`.
-- - name: the entity's field in `Key.entities`, or the queue of the new job.
-- - value: the `EntityRecord` without its time, or the job.
--@include lib/now lib/batch lib/permissions

-- Takes the last change of each entity by its field: a record, or false to delete it.
local function write_entities(records)
  local fields, deleted = {}, {}
  for name, record in pairs(records) do
    if record then add_pair(fields, name, record) else deleted[#deleted + 1] = name end
  end
  batch_write('HDEL', Key.entities, deleted)
  batch_write('ZREM', Key.entity_index, deleted)
  local has_new_entities = #fields > 0 and redis.call('HSET', Key.entities, unpack(fields)) > 0
  if not has_new_entities then return end
  local members = {}
  for name in each_pair(fields) do
    add_pair(members, '0', name)
  end
  batch_write('ZADD', Key.entity_index, members)
end

-- Checks the keys, and returns a function that takes the `AckCode` of each ack and applies their effects.
local function prepare_effects(first_arg)
  AssertType.hash(Key.entities)
  AssertType.sorted_set(Key.entity_index)
  AssertType.sorted_set(Key.outbox)
  check_permissions(Key.meta, MOVE_COMMANDS)
  -- A target ignores numbers that it has seen. The clock keeps them increasing even if this queue loses its counter.
  local number = math.max(now_us, tonumber(redis.call('HGET', Key.meta, Meta.OUTBOX_NUMBER)) or 0)

  return function(ack_codes)
    local records, outgoing = {}, {}
    for first = first_arg, #ARGV, ArgCount.EFFECT do
      local position, code, name, value = unpack(ARGV, first, first + ArgCount.EFFECT - 1)
      -- @guard redis-effects-need-applied-ack
      if ack_codes[tonumber(position)] == AckCode.APPLIED then
        if code == EffectCode.ENQUEUE then
          number = number + 1
          add_pair(outgoing, '0', OutboxMember.prefix(name, number) .. ' ' .. value)
        else
          records[name] = code == EffectCode.WRITE_ENTITY and now_text .. value
        end
      end
    end
    write_entities(records)
    batch_write('ZADD', Key.outbox, outgoing)
    if #outgoing > 0 then redis.call('HSET', Key.meta, Meta.OUTBOX_NUMBER, Format.integer(number)) end
  end
end
