-- `paused` in `meta` is `<since> [<by>,<reason>]`. A timed pause has its end time as a third element, and remains
-- stored after that time until maintenance removes it.
local function pause_end_of(text)
  return text and tonumber(string.match(text, ',(%d+)%]$') or '')
end

local function is_pause_active(text)
  return text and (pause_end_of(text) or math.huge) > now
end
