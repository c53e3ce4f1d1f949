--@include link_child
-- Starts jobs that wait for nobody any more, each by what `found` has of it: its text in `waits`, and its sequence.
local function release_all(ids, found)
  local runs, entries = {}, {}
  for _, id in ipairs(ids) do
    local text, sequence = found[id].text, found[id].sequence
    local _, _, _, priority, delay, run_at = string.match(text, WAITS)
    if delay ~= '0' or run_at ~= '-' then release_waiting(id, text)
    elseif redis.call('ZREM', scheduled, sequence .. priority .. ':' .. id) == 1 then
      add(runs, id, run_text(first_run({ sequence = sequence, run_at = now_text })))
      add(entries, -priority, now_text .. sequence .. id)
      if fed.has_moves then add(fed.placed, id, 'Q') end
    end
  end
  write('HSET', run, runs)
  write('ZADD', ready, entries)
end
