--@include jobs/waiting/unplace_job
--@include jobs/ack/finish
-- Removes jobs that do not run, in whatever state. Of a damaged one goes all that bears its id; where it waits a claim drops what names no job.
local function is_running(text)
  return text and string.find(text, '^[RX]') ~= nil
end

local function remove_job(id, def, text)
  local head = def and header_of(def)
  if not head then
    for _, set in ipairs({ aside, deadlines, leases }) do redis.call('ZREM', set, id) end
  elseif not (text and string.find(text, '^[CKD]')) then
    unplace(id, head, text and run_of(text))
  end
  remove_ended({ id })
end
