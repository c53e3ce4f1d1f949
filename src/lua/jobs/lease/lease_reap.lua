-- Applies the reaper's decisions to leases that are still expired, then returns more expired leases. It also repairs
-- leases whose job is corrupt or was changed by hand.
--
--! keys: JOB_KEYS
--! args:
--!   limit           the most expired leases to return
--!   decision_count  the number of decisions
--! args per decision:
--!   kind  each decision is an ack. ack_other.lua explains its fields
--!   id
--!   token
--!   retention_ms
--!   duration
--!   outcome
--!   crashes
--!   failure
--!   details
--!   delay_or_code
--! returns:
--!   codes  an `AckCode` per decision, then any `ReplySuffix`
--!   now    the server's time
--!   ids    the jobs with expired leases. Four lists in the same order follow: expiry times, definitions, run records
--!          and retry settings
--! flags: allow-oom
--@include lib/now lib/batch jobs/ack/ack_other lib/check_keys lib/permissions

if #ARGV ~= args_read + decision_count * ArgCount.OTHER_ACK then
  return redis.error_reply('HOLDFAST_ARGUMENTS lease_reap')
end
local decisions = read_other_acks(tonumber(decision_count))
check_keys_and_read_meta()
check_permissions(Key.meta, MOVE_COMMANDS)
for _, ack in ipairs(decisions) do
  ack.is_reaped = true
  ack_results[#ack_results + 1] = ack_other(ack)
end

local CORRUPT_LEASE_EXTENSION_MS = 3600000
local expired_leases = {}
if limit ~= '0' then
  expired_leases = redis.call('ZRANGEBYSCORE', Key.leases, '-inf', now, 'WITHSCORES', 'LIMIT', 0, limit)
end
local expired_ids, ids, expiries, definitions, runs = {}, {}, {}, {}, {}
local extended_leases, not_running_ids, deleted_ids = {}, {}, {}
for index = 1, #expired_leases, 2 do
  expired_ids[#expired_ids + 1] = expired_leases[index]
end
local all_definitions = batch_read('HMGET', Key.definitions, expired_ids)
local all_runs = batch_read('HMGET', Key.runs, expired_ids)
for index, id in ipairs(expired_ids) do
  local definition, run_record, position = all_definitions[index], all_runs[index], #ids + 1
  local job = definition and run_record and parse_header(definition) and parse_run(run_record)
  if job and job.state ~= RunState.RUNNING and job.state ~= RunState.CANCELLING then
    not_running_ids[#not_running_ids + 1] = id
  elseif not definition then
    deleted_ids[#deleted_ids + 1] = id
  elseif not run_record and parse_header(definition) then
    -- The run record was deleted by hand, so queue the job again.
    add_ready(id, parse_header(definition), now)
    not_running_ids[#not_running_ids + 1] = id
  elseif job then
    ids[position], expiries[position], runs[position] = id, expired_leases[index * 2], run_record
    definitions[position] = Definition.without_payload(definition)
  else
    -- The job is corrupt. Extend its lease, so that it does not hide other expired leases.
    add_pair(extended_leases, Format.integer(now + CORRUPT_LEASE_EXTENSION_MS), id)
  end
end

batch_write('ZADD', Key.leases, extended_leases)
batch_write('ZREM', Key.leases, not_running_ids)
batch_write('ZREM', Key.leases, deleted_ids)
delete_jobs(deleted_ids)
return {
  table.concat(ack_results) .. released_suffix(),
  Format.integer(now),
  ids,
  expiries,
  definitions,
  runs,
  batch_read('HMGET', Key.retry_settings, ids),
}
