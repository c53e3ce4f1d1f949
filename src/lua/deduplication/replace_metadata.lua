-- Returns the position after the JSON object that starts at `start`, or nil if the object does not end.
local function object_end(json, start)
  local depth, is_in_string, position = 0, false, start
  while true do
    position = string.find(json, is_in_string and '["\\]' or '["{}]', position)
    if not position then return nil end
    local char = string.sub(json, position, position)
    if char == '\\' then
      position = position + 1
    elseif char == '"' then
      is_in_string = not is_in_string
    else
      depth = depth + (char == '{' and 1 or -1)
    end
    position = position + 1
    if depth == 0 then return position end
  end
end

-- Returns the options line of a definition with other metadata, or nil if the line is corrupt. All user text before
-- the metadata is escaped, so a plain search finds the right field.
local function replace_metadata(options, json)
  local _, colon = string.find(options, '"metadata":', 1, true)
  if not colon then
    local other_options = #options > 2 and string.sub(options, 1, -2) .. ',' or '{'
    return other_options .. '"metadata":' .. json .. '}'
  end
  local value_end = string.match(options, '^null()', colon + 1) or object_end(options, colon + 1)
  return value_end and string.sub(options, 1, colon) .. json .. string.sub(options, value_end)
end
