--@include lib/now
--@include topics/partition_queue
-- Wraps a queue script for use on a topic. Whatever the script finishes or moves, every partition has its head
-- afterwards.
local function run_script()
--@script
end
local reply = run_script()
fill_heads()
return reply
