-- Fencing checks on a `run` record. A token holds the lease only if it matches in full, and the job is running (R, byte
-- 82) or running with a cancellation request (X, byte 88). Byte 124 is the `|` that ends the token.
local find, byte = string.find, string.byte

local function has_token(text, token)
  return find(text, token, 2, true) == 2 and byte(text, 2 + #token) == 124
end

local function holds_lease(text, token)
  local state = byte(text, 1)
  return (state == 82 or state == 88) and has_token(text, token)
end
