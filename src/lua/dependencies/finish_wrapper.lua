-- Wraps a script that finishes jobs, in a queue that needs extra work when they finish: jobs (children) wait for other
-- jobs (parents), or the feed, the stream of job events, is enabled. It returns:
-- - reply: the script's own reply.
-- - finished_parents: the parents whose children the client must notify, from `finished_report` (parent_record.lua).
-- - need: a `VariantNeed`, which tells the client whether to keep using this wrapper.
-- - has_events: 1 if events were written to the queue's outbox. The client must then copy them to the feed.
--@include lib/now dependencies/parent_record dependencies/child_record streams/feed_moves

-- The wrapped script calls the `record_` functions below to write the last event of a job. They call `flush_moves`
-- first, so that the job's earlier state changes precede that event.
local is_recorded = {} -- by job id. A job that is cancelled and then deleted must get only one event

local function record_finished(id, state, attempts, code)
  if not feed_writer.is_on or is_recorded[id] then return end
  is_recorded[id] = true
  feed_writer.flush_moves()
  feed_writer.add_event(id, state, attempts, code)
end

-- Records jobs that an ack has just completed. The ack held the lease, so none of them has finished before.
local function record_completed(ids, run_records)
  if not feed_writer.is_on then return end
  feed_writer.flush_moves()
  feed_writer.add_events(ids, run_records, FeedState.COMPLETED)
end

-- Records jobs that are being deleted. Deleting an unfinished job cancels it.
local function record_deleted(ids)
  if not feed_writer.is_on then return end
  for index, run_record in ipairs(batch_read('HMGET', Key.runs, ids)) do
    local previous_state, attempts = RunRecord.state_and_attempts(run_record or '')
    if not RunRecord.is_finished(previous_state or '') then
      record_finished(ids[index], FeedState.CANCELLED, attempts or 0, '')
    end
  end
end

local function variant_need()
  if redis.call('EXISTS', Key.parents, Key.blocked_children) > 0 then return VariantNeed.DEPENDENCIES end
  return feed_writer.is_on and VariantNeed.FEED_ONLY or VariantNeed.NONE
end

-- The loader inserts the script here.
local function run_wrapped()
--@script
end

local reply = run_wrapped()
if type(reply) == 'table' and reply.err then return reply end
feed_writer.write()
local need = variant_need()
-- Despite its name, this field marks a queue that needs the wrapper for either reason: dependencies or the feed.
if need == VariantNeed.NONE then redis.call('HDEL', Key.meta, Meta.HAS_DEPENDENCIES) end
return { reply, finished_report.parents, need, #feed_writer.buffer > 0 and 1 or 0 }
