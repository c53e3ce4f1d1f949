-- Wraps a queue script for use on a topic. After the script has finished or moved jobs, the next job of each affected
-- partition becomes claimable.
--@include lib/now topics/partition_queue

local function run_script()
--@script
end
local reply = run_script()
fill_heads()
return reply
