-- Reads the ages that workers have recorded for their job types (see backends/protocol/retention-messages.ts).
--
-- `Meta.OWNER_AGES` has one line per type: `<expiry> <cancelled ms> <is cancelled set> <dead ms> <type>`. An empty age
-- means forever, and an empty type stands for all types that have no line.

local clock = require('lib/clock')

-- Returns the records that have not expired, by job type.
local function parse(text)
  local by_type = {}
  for expiry, cancelled_ms, is_set, dead_ms, job_type in string.gmatch(text, '(%d+) (%d*) (%d) (%d*) ([^\n]*)') do
    if tonumber(expiry) > clock.now then
      by_type[job_type] = { expiry = expiry, cancelled_ms = cancelled_ms, is_cancelled_set = is_set, dead_ms = dead_ms }
    end
  end
  return by_type
end

return { parse = parse }
