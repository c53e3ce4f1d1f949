-- Edits the options line of a definition as text, because Lua cannot decode and encode JSON without changing it.

-- Returns the position after the JSON object that starts at `start`, or nil if the object does not end.
local function object_end(json, start)
  local depth, is_in_string, position = 0, false, start
  while true do
    -- Jump to the next character that matters: a quote or backslash inside a string, or a quote or brace outside.
    position = string.find(json, is_in_string and '["\\]' or '["{}]', position)
    if not position then return nil end
    local char = string.sub(json, position, position)
    if char == '\\' then
      position = position + 1 -- skip the escaped character
    elseif char == '"' then
      is_in_string = not is_in_string
    else
      depth = depth + (char == '{' and 1 or -1)
    end
    position = position + 1
    if depth == 0 then return position end
  end
end

-- Splits the options line of a definition into the metadata and the texts before and after it. Returns
-- nil if the line is corrupt. All user text before the metadata is escaped, so a plain search finds the right field.
local function split_at_metadata(options)
  local _, colon = string.find(options, '"metadata":', 1, true)
  if not colon then
    -- New metadata becomes the last field.
    local other_options = #options > Definition.EMPTY_OPTIONS_LENGTH and string.sub(options, 1, -2) .. ',' or '{'
    return other_options .. '"metadata":', 'null', '}'
  end
  -- The value is null or an object. `()` captures the position after the match.
  local value_end = string.match(options, '^null()', colon + 1) or object_end(options, colon + 1)
  if not value_end then return nil end
  return string.sub(options, 1, colon), string.sub(options, colon + 1, value_end - 1), string.sub(options, value_end)
end

return { split_at_metadata = split_at_metadata }
