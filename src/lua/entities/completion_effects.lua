-- Applies the effects of completed jobs: it writes entity records, and saves new jobs in the queue's outbox, from where
-- backends/redis/sequences/outbox.ts relays them. Each effect has four arguments:
-- - position: the ack that it belongs to, counted from 1.
-- - name: an entity's name and key (see `EntityField`), or the queue of a new job.
-- - header: the entity's header without its time, `EffectCode.DELETE_ENTITY` or `EffectCode.ENQUEUE`.
-- - value: the entity's state, or the job.
--@include lib/now lib/batch lib/permissions

-- Takes the last change of each entity, by name.
local function write_entities(headers, states)
  local fields, members = {}, {}
  for name, header in pairs(headers) do
    if header == EffectCode.DELETE_ENTITY then
      redis.call('HDEL', Key.entities, EntityField.HEADER .. name, EntityField.STATE .. name)
      redis.call('ZREM', Key.entity_index, name)
    else
      add_pair(fields, EntityField.HEADER .. name, now_text .. header)
      add_pair(fields, EntityField.STATE .. name, states[name])
      add_pair(members, '0', name)
    end
  end
  batch_write('HSET', Key.entities, fields)
  batch_write('ZADD', Key.entity_index, members)
end

-- Checks the keys, and returns a function that takes the `AckCode` of each ack and applies their effects.
local function prepare_effects(first_arg)
  for first = first_arg, #ARGV, ArgCount.EFFECT do
    if not tonumber(ARGV[first]) then error({ err = 'HOLDFAST_ARGUMENTS invalid effect' }) end
  end
  AssertType.hash(Key.entities)
  AssertType.sorted_set(Key.entity_index)
  AssertType.sorted_set(Key.outbox)
  check_permissions(Key.meta, MOVE_COMMANDS)
  -- A target ignores numbers that it has seen. The clock keeps them increasing even if this queue loses its counter.
  local number = math.max(now_us, tonumber(redis.call('HGET', Key.meta, Meta.OUTBOX_NUMBER)) or 0)

  return function(ack_codes)
    local headers, states, outgoing = {}, {}, {}
    for first = first_arg, #ARGV, ArgCount.EFFECT do
      local position, name, header, value = unpack(ARGV, first, first + ArgCount.EFFECT - 1)
      -- @guard redis-effects-need-applied-ack
      if ack_codes[tonumber(position)] == AckCode.APPLIED then
        if header == EffectCode.ENQUEUE then
          number = number + 1
          add_pair(outgoing, '0', OutboxMember.prefix(name, number) .. ' ' .. value)
        else
          headers[name], states[name] = header, value
        end
      end
    end
    write_entities(headers, states)
    batch_write('ZADD', Key.outbox, outgoing)
    if #outgoing > 0 then redis.call('HSET', Key.meta, Meta.OUTBOX_NUMBER, Format.integer(number)) end
  end
end
