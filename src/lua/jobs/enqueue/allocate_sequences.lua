-- Allocates sequence numbers for the new jobs in `ids`, starting after `sequence`. Depending on the counter's flags
-- (lib/sequence_flags.lua), it also sets `rate_limiter` (the enqueue rate limiter) and `record_enqueued` (which writes
-- feed events).
local sequence = redis.call('HINCRBY', meta, 'sequence', #ids) - #ids
local rate_limiter, record_enqueued = nil, nil
local has_feed_moves = sequence >= FEED_MOVES_FLAG
if has_feed_moves then sequence = sequence - FEED_MOVES_FLAG end
if sequence >= RATE_LIMITER_FLAG then
  sequence, rate_limiter = sequence - RATE_LIMITER_FLAG, open_rate_limiter(#ids)
end
if sequence < 0 or sequence + #ids > SEQUENCE_MAX then
  redis.call('HINCRBY', meta, 'sequence', -#ids)
  return redis.error_reply('HOLDFAST_DAMAGED the sequence of the queue is out of range')
end
if has_feed_moves then
--@include lib/never
--@include streams/feed_writer
  -- Maps each letter of the reply to a state of the feed: Q queued, S scheduled, or H blocked by another job.
  record_enqueued = feed_writer.has_moves
    and function(letters)
      for index, letter in ipairs(letters) do
        local state = nil
        if letter == 'q' then
          state = 'Q'
        elseif letter == 'f' then
          state = 'H'
        elseif letter == 's' then
          state = specs[index].run_at == NEVER and 'H' or 'S'
        end
        if state then feed_writer.add_event(ids[index], state, 0, '') end
      end
      feed_writer.write()
    end
end
