-- Gives a job that is being released the keys that it was enqueued without, and refunds its start.

local add_waiting = require('jobs/waiting/add_waiting')
local start_refund = require('limits/start_refund')
local sequence_history = require('sequences/sequence_history')

-- Adds the fields of the object `json` to the job's options. type_labels.lua expects the key before the metadata.
local function add_options(id, json)
  local definition = redis.call('HGET', Key.definitions, id)
  local first_lines, options, options_end = Definition.split_at_options(definition)
  local metadata_start = string.find(options, '"metadata":', 1, true)
  if metadata_start then
    local fields = string.sub(json, 2, -2)
    json = string.sub(options, 1, metadata_start - 1) .. fields .. ',' .. string.sub(options, metadata_start)
  elseif #options > Definition.EMPTY_OPTIONS_LENGTH then
    json = string.sub(options, 1, -2) .. ',' .. string.sub(json, 2)
  end
  redis.call('HSET', Key.definitions, id, first_lines .. json .. string.sub(definition, options_end))
end

-- `number` is the job's place in enqueue order. Returns whether the job has to wait for another job.
local function join(id, key, number)
  local digest = SequenceMember.digest(redis.sha1hex(key))
  local max, min = '(' .. digest .. SortsAfter.DIGITS, '[' .. digest
  local last = redis.call('ZRANGE', Key.sequences, max, min, 'BYLEX', 'REV', 'LIMIT', '0', '1')[1]
  sequence_history.add({ digest .. number .. id })
  -- The first member is the head, so the job must not sort before it. It goes to the end instead.
  if last and last > digest .. number then
    local counter = redis.call('HINCRBY', Key.meta, Meta.SEQUENCE, 1)
    number = string.format('%014.0f', counter % Sequence.FEED_MOVES_FLAG % Sequence.RATE_LIMITER_FLAG)
  end
  redis.call('ZADD', Key.sequences, Score.LEXICAL, digest .. number .. id)
  redis.call('HSET', Key.sequence_positions, id, digest .. number)
  redis.call('HSETNX', Key.meta, Meta.HAS_SEQUENCES, SequenceHistory.COMPLETE)
  return last ~= nil
end

-- `ack.keys` has three lines: the new options as JSON, the concurrency key and the sequence key. Returns whether the
-- job is now blocked behind another job.
local function apply(queue, ack, header)
  local id = ack.id
  local json, concurrency_key, sequence_key = string.match(ack.keys, '^([^\n]*)\n([^\n]*)\n(.*)$')
  -- A token starts with the time of its claim in microseconds. That claim has taken nothing from the new key.
  start_refund.apply({ id }, math.floor(string.match(ack.token, '^%d+') / 1000))
  add_options(id, json)
  if concurrency_key ~= '' then redis.call('HSET', Key.concurrency_keys, id, concurrency_key) end
  if sequence_key == '' then return false end
  queue.has_sequences = true
  if not join(id, sequence_key, header.sequence) then return false end
  add_waiting.add_delayed({ move_feed = false }, Key.scheduled, id, header, tonumber(Time.NEVER))
  if queue.move_feed then queue.move_feed.add_move(id, FeedState.BLOCKED) end
  return true
end

return { apply = apply }
