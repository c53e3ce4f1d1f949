-- Frees the keys of jobs that finish or are deleted, and releases (queues or schedules) the jobs that wait for them:
-- - A sequence key makes its jobs run one at a time, in order. The next job is released.
-- - A unique or debounce key has up to two holders: the job that owns it, and a follow-up, which is a debounced job
--   that waits for the owner to finish. The follow-up is released and becomes the owner.

-- Frees both kinds of key. A dead letter that holds its sequence frees only its deduplication key.
local function free(queue, ids, holds_sequence)
  if queue.has_sequences and not holds_sequence and require('sequences/advance_sequences').leave(queue, ids) then
    queue.has_released = true
  end
  if queue.has_dedupe_keys then require('deduplication/follow_ups').leave_keys(queue, ids) end
end

-- Returns the suffix for a reply that tells the client to wake a worker, or ''.
local function released_suffix(queue)
  return queue.has_released and ReplySuffix.FOLLOW_UP_RELEASED or ''
end

return { free = free, released_suffix = released_suffix }
