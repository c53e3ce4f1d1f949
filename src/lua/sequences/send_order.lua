-- Reads the extra arguments of an ordered enqueue, and keeps the sender's receipt: the number of its last job that this
-- queue has created. The receipt stops a resend from repeating a job that has already been deleted.
--
-- The arguments end with the number and the sequence key of each job, and then the sender. Each of them may be empty.
--@include lib/now

local function read_send_order(args, job_count)
  AssertType.sorted_set(Key.receipt_times)
  local sender, offset = args[#args], #args - 1 - job_count * ArgCount.SEND_ORDER
  local receipt = tonumber(redis.call('HGET', Key.receipts, sender) or -1)
  if not receipt then error({ err = 'HOLDFAST_DAMAGED a receipt of the queue is not a number' }) end
  local order = {
    sender = sender,
    is_relay = Sender.is_relay(sender), -- whether the jobs come from the outbox of a queue
    numbers = {}, -- by position in the call
    sequence_keys = {}, -- by position
    received_count = 0, -- how many jobs at the start of the call an earlier call has already delivered
    last_created = nil, -- the position of the last job that this call created
  }
  for index = 1, job_count do
    local last_arg = offset + index * ArgCount.SEND_ORDER
    local number, key = args[last_arg - 1], args[last_arg]
    order.numbers[index], order.sequence_keys[index] = number, key ~= '' and key
    -- @guard redis-receipt-stops-resend
    if sender ~= '' and tonumber(number) <= receipt then order.received_count = index end
  end
  return order
end

local function save_send_order(order)
  if not order.last_created then return end
  redis.call('HSET', Key.meta, Meta.HAS_SEQUENCES, 1)
  if order.sender == '' then return end
  redis.call('HSET', Key.receipts, order.sender, order.numbers[order.last_created])
  -- An outbox can be relayed again at any later time, so its receipt never expires.
  if not order.is_relay then redis.call('ZADD', Key.receipt_times, now_text, order.sender) end
end
