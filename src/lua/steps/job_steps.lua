-- Reads a page of checkpoints (stored step results) and signals for each job, until the reply is full.
--
--! keys: definitions runs steps
--! args:
--!   max_values  the most checkpoints and signals in the reply
--!   bytes_max   the size at which the reply is full
--!   heads_only  1 to omit the signals, and to replace the value of each checkpoint with its size
--!   first_only  1 to omit the signals, and to read one checkpoint per job
--! args per job:
--!   id
--!   after  the checkpoint number to start after
--! returns: the server's time, then per job that fits, nil if it does not exist or
--!   checkpoints   pairs of number and data
--!   has_more      1 if more checkpoints follow
--!   signals       pairs of number and data, for the signals that no step has received yet
--!   signal_count  the number of signals ever sent
--!   run           only if the checkpoints are archived: the job's run record
--! flags: no-writes

local clock = require('lib/clock')
local checkpoint_headers = require('steps/checkpoint_headers')

max_values, bytes_max = tonumber(max_values), tonumber(bytes_max)
local bytes, value_count = 0, 0

-- Appends a checkpoint or signal to `list`, and counts it towards the reply's limits. Values are read one by one,
-- because each can be as large as a payload.
local function append_value(list, field_prefix, number, id)
  local text = redis.call('HGET', Key.steps, StepFieldName.of(field_prefix, number, id))
  if not text then return end -- a job that inherited only some checkpoints of another job has gaps
  list[#list + 1] = number
  local head = heads_only == '1' and string.match(text, '^[^\n]*\n')
  list[#list + 1] = head and head .. Encoding.JSON .. (#text - #head - #Encoding.JSON) or text
  bytes, value_count = bytes + #text, value_count + 1
end

local function has_room()
  return value_count < max_values and bytes < bytes_max
end

local function read_page(id, after)
  local header = checkpoint_headers.read(id)
  local checkpoints, signals, number = {}, {}, after
  -- A deleted header was left by an earlier job with this id, so use an empty one.
  if header.is_deleted then header = checkpoint_headers.parse(id, nil) end
  -- An error would fail every job in the call. An empty checkpoint, which the client cannot decode, fails only this
  -- one.
  if header.is_corrupt then checkpoints = { after + 1, '' } end
  local run = number < header.last and redis.call('HGET', Key.runs, id)
  local _, archived_parts = ArchivePointer.fields(run or '')
  local is_archived = string.find(archived_parts or '', ValueKind.CHECKPOINT, 1, true)
  while not is_archived and number < header.last and has_room() do
    number = number + 1
    append_value(checkpoints, StepField.CHECKPOINT, number, id)
    if first_only == '1' and #checkpoints > 0 then break end
  end
  -- Signals are not paged: a page has all of them, even if the reply is full.
  local omits_signals = heads_only == '1' or first_only == '1'
  for signal_number in StepHeader.each_number(omits_signals and '' or header.unconsumed) do
    append_value(signals, StepField.SIGNAL, signal_number, id)
  end
  return { checkpoints, number < header.last and 1 or 0, signals, header.signal_count, is_archived and run }
end

local reply = { clock.now_text }
for arg_index = args_read + 1, #ARGV, 2 do
  if not has_room() then break end
  local id, after = ARGV[arg_index], tonumber(ARGV[arg_index + 1])
  reply[#reply + 1] = redis.call('HEXISTS', Key.definitions, id) == 1 and read_page(id, after)
end
return reply
