-- Ends the retention period of finished jobs. queue_maintain.lua then deletes them, or pins those that are needed.
--
--! keys: completed dlq job_expiry sequence_positions
--! args:
--!   state  `completed` or `dlq`. Jobs in another state are skipped
--! args per job:
--!   id
--! returns: the number of jobs that have expired
--! flags: allow-oom

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local hold_sequence = require('sequences/hold_sequence')

local is_dead = state == 'dlq'
local set = is_dead and Key.dlq or Key.completed
local scored_ids = {}
for index = args_read + 1, #ARGV do
  local id = ARGV[index]
  local is_in_state = redis.call('ZSCORE', set, id)
  if is_in_state and not (is_dead and hold_sequence.is_holding(id)) then
    bulk.add_pair(scored_ids, clock.now_text, id)
  end
end
bulk.write('ZADD', Key.job_expiry, scored_ids)
return #scored_ids / 2
