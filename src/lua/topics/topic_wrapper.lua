-- Adapts a queue script to a topic, whose partitions each run one job at a time. The loader inserts the script as the
-- body of `run_script`. Afterwards, `fill_heads` makes the next job claimable in each partition that has changed.
--@include lib/now topics/partition_queue

local function run_script()
--@script
end
local reply = run_script()
fill_heads()
return reply
