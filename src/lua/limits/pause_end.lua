-- Reads a queue's `Meta.PAUSE`. A timed pause remains stored after its end, until maintenance removes it.

-- Returns when a timed pause ends, in Unix milliseconds. Returns nil for an open-ended pause, and false for no pause.
local function parse_pause_end(pause)
  return pause and tonumber(Pause.end_time(pause) or '')
end

local function is_pause_active(pause)
  return pause and (parse_pause_end(pause) or math.huge) > now
end
