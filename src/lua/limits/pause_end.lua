-- `paused` in `meta` is `<since> [<by>,<reason>]`. A timed pause has its end time as a third element, and remains
-- stored after that time until maintenance removes it.
local function parse_pause_end(text)
  return text and tonumber(string.match(text, ',(%d+)%]$') or '')
end

local function is_pause_active(text)
  return text and (parse_pause_end(text) or math.huge) > now
end
