-- Does three kinds of maintenance for a queue:
-- - It repairs one page of sequences, which are jobs that share a key and run one at a time. A sequence is stuck if its
--   first job is lost: deleted by hand, or finished without leaving its sequence.
-- - It removes deleted jobs from one page of the index in sequence_history.lua.
-- - It deletes old receipts. A receipt has the number of a client's last enqueued job, by which resends are recognised.
--
--! keys: meta definitions runs ready scheduled waiting_index leases sequences sequence_positions receipts receipt_times
--!   feed sequence_history entities
--! args:
--!   limit         the most sequences to check, and the most receipts to delete
--!   retention_ms  how long to retain a receipt
--! returns:
--!   has_released  1 if a repair has unblocked a job
--!   has_more      1 if another call is likely to find more work
--!   status        the `SequenceHistory` status, or nil
--! flags: allow-oom

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local permissions = require('lib/permissions')
local advance_sequences = require('sequences/advance_sequences')
local sequence_history = require('sequences/sequence_history')
local feed_moves = require('streams/feed_moves')

local page_size = tonumber(limit)

-- Returns the next sequences after the stored cursor, as the digests of their keys. A member of `Key.sequences` starts
-- with that digest and a number, so each read skips all jobs of the previous sequence.
local function read_page()
  local digests, cursor = {}, redis.call('HGET', Key.meta, Meta.REPAIR_CURSOR)
  while #digests < page_size do
    local from = cursor and '(' .. cursor .. SortsAfter.DIGITS or '-'
    local member = redis.call('ZRANGEBYLEX', Key.sequences, from, '+', 'LIMIT', 0, 1)[1]
    if not member then break end
    cursor = SequenceMember.digest(member)
    digests[#digests + 1] = cursor
  end
  return digests
end

-- After the last page, the next call starts again from the first.
local function move_cursor_past(digests)
  if #digests < page_size then return redis.call('HDEL', Key.meta, Meta.REPAIR_CURSOR) end
  redis.call('HSET', Key.meta, Meta.REPAIR_CURSOR, digests[#digests])
end

-- Returns whether there may be more.
local function expire_receipts()
  local senders = redis.call('ZRANGEBYSCORE', Key.receipt_times, '-inf', clock.now - retention_ms, 'LIMIT', 0, limit)
  bulk.write('HDEL', Key.receipts, senders)
  bulk.write('ZREM', Key.receipt_times, senders)
  return #senders == page_size
end

-- Redis does not roll back a script that fails, so these checks come before the first write.
for _, set in ipairs({ Key.ready, Key.scheduled, Key.waiting_index, Key.leases, Key.sequences }) do
  AssertType.sorted_set(set)
end
for _, hash in ipairs({ Key.definitions, Key.runs, Key.sequence_positions, Key.receipts }) do
  AssertType.hash(hash)
end
AssertType.sorted_set(Key.sequence_history)
permissions.check(Key.meta, permissions.MOVE_COMMANDS)
local queue = { move_feed = feed_moves.recorder }

local digests = read_page()
local has_more_receipts = expire_receipts()
local has_released, lost_count = advance_sequences.advance(queue, digests)
-- At this limit, `advance_sequences` may have left lost jobs behind, so the next call repeats the page.
if lost_count < advance_sequences.LOST_JOBS_MAX then move_cursor_past(digests) end
local has_swept = sequence_history.sweep(page_size)
if redis.call('EXISTS', Key.sequences, Key.receipt_times, Key.sequence_history, Key.entities) == 0 then
  redis.call('HDEL', Key.meta, Meta.HAS_SEQUENCES)
end
feed_moves.write() -- the job events of the unblocked jobs
local has_more = has_more_receipts or has_swept or lost_count > 0
return { has_released and 1 or 0, has_more and 1 or 0, redis.call('HGET', Key.meta, Meta.HAS_SEQUENCES) }
