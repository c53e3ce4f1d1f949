-- Replaces the metadata of jobs whose leases are valid.
--
--! keys: definitions runs
--! args per job:
--!   id
--!   token     the fencing token from the claim
--!   metadata  a JSON object
--! returns: 1
--! flags: allow-oom

local job_options = require('lib/job_options')
local lease_token = require('jobs/lease/lease_token')

for arg_index = 1, #ARGV, 3 do
  local id, token, metadata = unpack(ARGV, arg_index, arg_index + 2)
  local run_record = redis.call('HGET', Key.runs, id)
  local is_leased = run_record and lease_token.holds_lease(run_record, token)
  local definition = is_leased and redis.call('HGET', Key.definitions, id)
  local first_lines, options, options_end = Definition.split_at_options(definition or '')
  local before, _, after = job_options.split_at_metadata(options or '')
  if first_lines and before then
    local new_definition = first_lines .. before .. metadata .. after .. string.sub(definition, options_end)
    redis.call('HSET', Key.definitions, id, new_definition)
  end
end
return 1
