--@include jobs/waiting/unplace_job
--@include jobs/ack/finish
-- Removes a job that is not running, whatever its state. For a corrupt job, everything stored under its id is deleted.
-- A later claim drops any entry that still refers to it.
local function is_running(text)
  return text and string.find(text, '^[RX]') ~= nil
end

local function remove_job(id, def, text)
  local header = def and parse_header(def)
  if not header then
    for _, set in ipairs({ aside, deadlines, leases }) do redis.call('ZREM', set, id) end
  elseif not (text and string.find(text, '^[CKD]')) then
    unplace(id, header, text and parse_run(text))
  end
  remove_finished({ id })
end
