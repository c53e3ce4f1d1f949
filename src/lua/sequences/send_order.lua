-- Reads the extra arguments of an ordered enqueue, and keeps the sender's receipt. An enqueue is ordered if its jobs
-- are numbered by their sender, or if any has a sequence key (jobs with the same key run one at a time).
--
-- - sender: a client, or a queue whose outbox (the jobs that its completions have enqueued) is being relayed here.
-- - receipt: the number of the sender's last job that this queue has created. It stops a resend from creating a job
--   again, even if that job has been deleted since.
--
-- The arguments end with the number, the sequence key and the hold argument (see `SequenceHold`) of each job, and then
-- the sender. Each of them may be empty.

local clock = require('lib/clock')

local function read(args, job_count)
  AssertType.sorted_set(Key.receipt_times)
  local sender, args_before = args[#args], #args - 1 - job_count * ArgCount.SEND_ORDER
  local receipt = tonumber(redis.call('HGET', Key.receipts, sender) or -1) -- -1 is below every job's number
  if not receipt then error({ err = 'HOLDFAST_DAMAGED a receipt of the queue is not a number' }) end
  local order = {
    sender = sender,
    is_relay = Sender.is_relay(sender), -- whether the jobs come from the outbox of a queue
    numbers = {}, -- by position in the call
    sequence_keys = {}, -- by position, or false for a job without a key
    holds = {}, -- by position
    received_count = 0, -- how many jobs at the start of the call an earlier call has already delivered
    last_created = nil, -- the position of the last job that this call created, which the enqueue sets
  }
  for index = 1, job_count do
    local last_arg = args_before + index * ArgCount.SEND_ORDER
    local number, key = args[last_arg - 2], args[last_arg - 1]
    order.holds[index] = args[last_arg]
    order.numbers[index], order.sequence_keys[index] = number, key ~= '' and key
    -- @guard redis-receipt-stops-resend
    if sender ~= '' and tonumber(number) <= receipt then order.received_count = index end
  end
  return order
end

local function save(order)
  if not order.last_created then return end
  -- The field also makes maintenance delete old receipts. Without it, only a finished job can have a sequence key.
  if redis.call('HEXISTS', Key.meta, Meta.HAS_SEQUENCES) == 0 then
    local has_finished_jobs = redis.call('EXISTS', Key.completed, Key.cancelled, Key.dlq) > 0
    local status = has_finished_jobs and SequenceHistory.INCOMPLETE or SequenceHistory.COMPLETE
    redis.call('HSET', Key.meta, Meta.HAS_SEQUENCES, status)
  end
  if order.sender == '' then return end
  redis.call('HSET', Key.receipts, order.sender, order.numbers[order.last_created])
  -- An outbox can be relayed again at any later time, so its receipt never expires.
  if not order.is_relay then redis.call('ZADD', Key.receipt_times, clock.now_text, order.sender) end
end

return { read = read, save = save }
