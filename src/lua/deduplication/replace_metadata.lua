-- Returns the position after the JSON object that starts at `from`, or nil if the object does not end.
local function object_end(json, from)
  local depth, is_text, at = 0, false, from
  while true do
    at = string.find(json, is_text and '["\\]' or '["{}]', at)
    if not at then return nil end
    local char = string.sub(json, at, at)
    if char == '\\' then at = at + 1
    elseif char == '"' then is_text = not is_text
    else depth = depth + (char == '{' and 1 or -1) end
    at = at + 1
    if depth == 0 then return at end
  end
end

-- Returns the options line of a definition with other metadata, or nil if the line is corrupt. All user text before
-- the metadata is escaped, so a plain search finds the right field.
local function replace_metadata(options, json)
  local _, colon = string.find(options, '"metadata":', 1, true)
  if not colon then return (#options > 2 and string.sub(options, 1, -2) .. ',' or '{') .. '"metadata":' .. json .. '}' end
  local after = string.match(options, '^null()', colon + 1) or object_end(options, colon + 1)
  return after and string.sub(options, 1, colon) .. json .. string.sub(options, after)
end
