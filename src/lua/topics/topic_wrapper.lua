--@include lib/now
--@include topics/partition_queue
-- Around a script of ordinary lanes that is made for a topic: whatever it ends or moves, each line has its head afterwards.
local function run_script()
--@script
end
local answer = run_script()
fill_heads()
return answer
