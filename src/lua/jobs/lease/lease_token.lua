-- Fencing checks on a `run` record. A token holds the lease only if it matches in full, and the job is running (R, byte
-- 82) or running with a cancellation request (X, byte 88). Byte 124 is the `|` that ends the token.
local find, byte = string.find, string.byte

local function has_token(run_text, token)
  return find(run_text, token, 2, true) == 2 and byte(run_text, 2 + #token) == 124
end

local function holds_lease(run_text, token)
  local state = byte(run_text, 1)
  return (state == 82 or state == 88) and has_token(run_text, token)
end
