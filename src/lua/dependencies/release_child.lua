--@include jobs/waiting/unplace_job
--@include jobs/waiting/place_job
--@include jobs/ack/finish
-- What becomes of a job that is told of those that it waits for.

-- Nothing where it does not wait any more.
local function head_of(id, priority)
  local sequence = redis.call('ZSCORE', aside, id)
  if not sequence or redis.call('HEXISTS', run, id) == 1 then return end
  return { sequence = string.format('%014.0f', sequence), priority = priority, deadline = '', run_at = now_text, created = now_text }
end

-- As if it had been stored now. Nothing of its definition is read: that is as large as its payload.
local function release(id, head, delay, run_at)
  local at = run_at ~= '-' and tonumber(run_at) or now + delay
  redis.call('ZREM', scheduled, delayed_member(id, head))
  head.run_at = string.format('%.0f', at)
  redis.call('HSET', run, id, run_text(first_run(head)))
  if at > now then place_later(scheduled, id, head, at) else place_ready(id, head, at) end
end

-- Parents of this lane whose time is over stay only for their children, and go with them. `ids` wait no more for those in `near`, by the same places.
local function note_kept(ids, near)
  if #near == 0 then return end
  local before, texts, records = read('HMGET', released, ids), {}, {}
  for index, text in ipairs(read('HMGET', parents, near)) do
    local id = ids[index]
    if text and string.find(text, '^%u%l*t') then
      texts[id] = (texts[id] or before[index] or lane .. '/' .. id) .. ' ' .. near[index]
    end
  end
  for id, text in pairs(texts) do add(records, id, text) end
  write('HSET', released, records)
end

-- Of one that waits for nobody any more, by its text in `waits`: r when it was released, g when it is gone.
local function release_waiting(id, text)
  local _, _, _, priority, delay, run_at = string.match(text, WAITS)
  local head = head_of(id, priority)
  if head then release(id, head, delay, run_at) end
  return head and 'r' or 'g'
end

-- The same; nothing while it waits for others.
local function try_release(id, text)
  if open_parents_of(id, 1)[1] then return end
  return release_waiting(id, text)
end

local function end_child(id, head, news, letter)
  unplace(id, head, nil)
  if news.keep_ms ~= '0' then redis.call('HSET', failures, id, news.failure) end
  local ending = letter == 'c' and { set = cancelled, state = 'K', code = '' } or { set = dlq, state = 'D', code = news.code }
  ending.keep_ms = news.keep_ms
  finish(id, first_run(head), ending)
  return letter
end
