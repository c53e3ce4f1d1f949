-- Writes and deletes the checkpoints (stored step results) and signals of jobs. Changes are buffered, and `save`
-- writes them for all jobs with three commands.
--
-- All data is in the hash `Key.steps`. A job's header (checkpoint_headers.lua) has the number of its `last` checkpoint,
-- and lists its `unconsumed` signals, which no step has received yet, as in `,1,3,`.

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local checkpoint_headers = require('steps/checkpoint_headers')
local sweep_limits = require('steps/sweep_limits')

local open_headers, fields_to_write, fields_to_delete = {}, {}, {}

-- Deletes a job's header, checkpoints and signals immediately.
local function delete_checkpoints(header)
  local id = header.id
  local fields, digest_fields = { StepField.HEADER .. id }, {}
  for number = 1, header.last do
    fields[#fields + 1] = StepFieldName.of(StepField.CHECKPOINT, number, id)
  end
  for number in StepHeader.each_number(header.unconsumed) do
    fields[#fields + 1] = StepFieldName.of(StepField.SIGNAL, number, id)
  end
  -- A signal's deduplication key has two fields: SEEN_KEY is named after its digest, and KEY_DIGEST stores that digest.
  for number = 1, header.signal_count do
    digest_fields[number] = StepFieldName.of(StepField.KEY_DIGEST, number, id)
  end
  for number, key_digest in ipairs(bulk.read('HMGET', Key.steps, digest_fields)) do
    if key_digest then
      bulk.add_pair(fields, digest_fields[number], StepFieldName.of(StepField.SEEN_KEY, key_digest, id))
    end
  end
  bulk.write('HDEL', Key.steps, fields)
  redis.call('ZREM', Key.step_index, id)
  sweep_limits.count_deletions(#fields) -- limits the work of one script call
end

-- Returns the job's header, which says which checkpoints and signals it has. `save` stores any change to it.
local function open(id)
  local header = open_headers[id] or checkpoint_headers.read(id)
  -- @guard redis-new-job-drops-stale-checkpoints
  if header.is_deleted then
    -- This data belongs to an earlier job with the same id.
    delete_checkpoints(header)
    header = checkpoint_headers.parse(id, nil)
  end
  open_headers[id] = header
  return header
end

-- Lets the job accept the deduplication key of this signal again.
local function free_key(id, signal_number)
  local digest_field = StepFieldName.of(StepField.KEY_DIGEST, signal_number, id)
  local key_digest = redis.call('HGET', Key.steps, digest_field)
  if not key_digest then return end
  bulk.add_pair(fields_to_delete, digest_field, StepFieldName.of(StepField.SEEN_KEY, key_digest, id))
end

-- Adds `count` checkpoints from `list`, starting at `first_index`, and deletes the signals that their steps consumed. A
-- checkpoint whose number is not above the last one was resent, and is skipped.
local function record(id, list, first_index, count)
  local header = open(id)
  for index = first_index, first_index + count * ArgCount.CHECKPOINT - 1, ArgCount.CHECKPOINT do
    local number, consumed_signal, data = unpack(list, index, index + 2)
    -- @guard redis-checkpoint-is-stored-once
    if tonumber(number) > header.last then
      header.last = tonumber(number)
      bulk.add_pair(fields_to_write, StepFieldName.of(StepField.CHECKPOINT, number, id), clock.now_text .. data)
      if string.sub(consumed_signal, 1, 1) == '-' then
        consumed_signal = string.sub(consumed_signal, 2)
        free_key(id, consumed_signal)
      end
      -- @guard redis-step-consumes-signal
      if consumed_signal ~= '' then
        header.unconsumed = string.gsub(header.unconsumed, ',' .. consumed_signal .. ',', ',', 1)
        fields_to_delete[#fields_to_delete + 1] = StepFieldName.of(StepField.SIGNAL, consumed_signal, id)
      end
    end
  end
end

-- Adds a signal. `key_digest` is the SHA-1 of its deduplication key, if it has one.
local function signal(header, text, key_digest)
  local id, number = header.id, header.signal_count + 1
  header.signal_count, header.unconsumed = number, header.unconsumed .. number .. ','
  bulk.add_pair(fields_to_write, StepFieldName.of(StepField.SIGNAL, number, id), clock.now_text .. text)
  if not key_digest then return end
  -- SEEN_KEY detects duplicates, and KEY_DIGEST lets `delete_checkpoints` find that field.
  bulk.add_pair(fields_to_write, StepFieldName.of(StepField.KEY_DIGEST, number, id), key_digest)
  bulk.add_pair(fields_to_write, StepFieldName.of(StepField.SEEN_KEY, key_digest, id), '')
end

local function format_step_header(header)
  local text = header.last .. ' ' .. header.signal_count .. ' ' .. header.unconsumed .. header.awaited_names
  for _, replay_id in ipairs(header.replay_ids) do
    text = text .. StepHeader.REPLAY_PREFIX .. replay_id
  end
  return text
end

-- Writes the buffered changes and all opened headers. A new header also goes into `Key.step_index`, through which
-- maintenance finds data whose job is gone.
local function save()
  local index_members = {}
  for id, header in pairs(open_headers) do
    if header.is_new then bulk.add_pair(index_members, sweep_limits.next_sweep_at, id) end
    -- A corrupt header is left as it is. Treating it as empty would run the steps again.
    if not header.is_corrupt then bulk.add_pair(fields_to_write, StepField.HEADER .. id, format_step_header(header)) end
  end
  bulk.write('HDEL', Key.steps, fields_to_delete)
  bulk.write('ZADD', Key.step_index, index_members)
  bulk.write('HSET', Key.steps, fields_to_write)
  open_headers, fields_to_write, fields_to_delete = {}, {}, {}
end

-- Raises an error unless `list` has `count` valid checkpoints from `first_index` on. Call it before any write. Each is
-- its number, the number of the signal that its step received (or empty), and its data. A minus sign before the
-- signal's number frees its key.
local function check(list, first_index, count)
  for index = first_index, first_index + count * ArgCount.CHECKPOINT - 1, ArgCount.CHECKPOINT do
    local number, consumed_signal, data = unpack(list, index, index + 2)
    if not (data and Counter.has_up_to_6_digits(number) and string.find(consumed_signal, '^%-?%d*$')) then
      error({ err = 'HOLDFAST_ARGUMENTS invalid checkpoint' })
    end
  end
end

return {
  delete_checkpoints = delete_checkpoints,
  open = open,
  record = record,
  signal = signal,
  save = save,
  check = check,
}
