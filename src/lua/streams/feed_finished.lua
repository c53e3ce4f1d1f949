--@include streams/feed_moves
-- Writes a feed event when a job finishes, at most once per job.
local is_recorded = {}

local function record_finished(id, state, attempts, code)
  if not feed_writer.is_on or is_recorded[id] then return end
  is_recorded[id] = true
  feed_writer.flush_moves()
  feed_writer.add_event(id, state, attempts, code)
end

-- Records jobs that an ack has just completed. The ack held the lease, so none of them has finished before.
local function record_completed(ids, run_texts)
  if not feed_writer.is_on then return end
  feed_writer.flush_moves()
  feed_writer.add_events(ids, run_texts, 'C')
end

-- Records jobs that are being deleted. Deleting an unfinished job cancels it.
local function record_deleted(ids)
  for index, run_text in ipairs(feed_writer.is_on and read('HMGET', run, ids) or {}) do
    -- Captures the state letter and attempt count of a `run` record. C, K and D are the finished states.
    local previous_state, attempts = string.match(run_text or '', '^(%u)[^|]*|(%d+)')
    if not string.find(previous_state or '', '[CKD]') then record_finished(ids[index], 'K', attempts or 0, '') end
  end
end
