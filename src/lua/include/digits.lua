-- The 14 digits of a sequence number: all but the last, and that. Lua writes a number as a fraction, which is slow: so of ten in a row one is written.
local UNITS, written_tens, tens_text = { '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' }, nil, nil
local function digits_of(number)
  local unit = number % 10
  if number - unit ~= written_tens then written_tens, tens_text = number - unit, string.format('%013.0f', (number - unit) / 10) end
  return tens_text, UNITS[unit + 1]
end
