--@include jobs/waiting/unplace_job
--@include jobs/waiting/place_job
--@include jobs/ack/finish
--@include lib/never
-- Releases, cancels or dead-letters a child, depending on how its parents finished.

-- Builds the header of a waiting child. Returns nil if the job no longer waits.
local function waiting_header(id, priority)
  local sequence = redis.call('ZSCORE', aside, id)
  if not sequence then return end
  local header = {
    sequence = string.format('%014.0f', sequence),
    priority = priority,
    deadline = '',
    run_at = now_text,
    created = now_text,
  }
  return redis.call('ZSCORE', scheduled, delayed_member(id, header)) == NEVER and header or nil
end

-- Places a child as if it had been enqueued now. Its definition is not read, because that includes the payload.
local function release(id, header, delay, run_at)
  local due_at = run_at ~= '-' and tonumber(run_at) or now + delay
  redis.call('ZREM', scheduled, delayed_member(id, header))
  header.run_at = string.format('%.0f', due_at)
  redis.call('HSET', run, id, format_run(first_run(header)))
  if due_at > now then
    place_delayed(scheduled, id, header, due_at)
  else
    place_ready(id, header, due_at)
  end
end

-- Records which parents are pinned: their retention has expired, and they are deleted when their children finish.
-- `parent_ids[i]` is a parent in this queue for which the child `ids[i]` no longer waits.
local function record_pinned_parents(ids, parent_ids)
  if #parent_ids == 0 then return end
  local stored_texts, released_texts, records = read('HMGET', released, ids), {}, {}
  for index, text in ipairs(read('HMGET', parents, parent_ids)) do
    local id = ids[index]
    -- An uppercase state means that the parent has finished, and the mark t that its retention has expired.
    if text and string.find(text, '^%u%l*t') then
      released_texts[id] = (released_texts[id] or stored_texts[index] or queue .. '/' .. id) .. ' ' .. parent_ids[index]
    end
  end
  for id, text in pairs(released_texts) do
    add(records, id, text)
  end
  write('HSET', released, records)
end

-- Releases a child that has no pending parents. `text` is its entry in `waits`. Returns r (released) or g (gone).
local function release_waiting(id, text)
  local _, _, _, priority, delay, run_at = string.match(text, WAITS)
  local header = waiting_header(id, priority)
  if header then release(id, header, delay, run_at) end
  return header and 'r' or 'g'
end

-- Like `release_waiting`, but returns nil while the child still has a pending parent.
local function try_release(id, text)
  if pending_parent_members(id, 1)[1] then return end
  return release_waiting(id, text)
end

-- Cancels (`letter` c) or dead-letters (`letter` d) a child, and returns the letter.
local function finish_child(id, header, notification, letter)
  unplace(id, header, nil)
  redis.call('HSET', failures, id, notification.failure)
  local ending = { set = dlq, state = 'D', code = notification.code }
  if letter == 'c' then ending = { set = cancelled, state = 'K', code = '' } end
  ending.keep_ms = notification.keep_ms
  finish(id, first_run(header), ending)
  return letter
end
