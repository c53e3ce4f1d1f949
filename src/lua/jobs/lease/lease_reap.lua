--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms
--!   history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: limit other_count ...10
--! flags: allow-oom
--! returns: ack results (then ! if a follow-up was released), now, then the ids, expiry times, definitions, runs and
--!   terms of up to `limit` expired leases
-- Applies the reaper's decisions to leases that are still expired, then returns more expired leases.
--
-- It also repairs inconsistent leases:
-- - If the job is corrupt, the lease is extended by an hour, so that it does not hide other leases.
-- - If the job is not running, the lease is deleted.
-- - If the definition was deleted by hand, the rest of the job is deleted.
-- - If the run was deleted by hand, the job is queued again.
--@include lib/now
--@include lib/batch
--@include jobs/ack/ack_other
--@include lib/check_keys
--@include lib/permissions
-- Each decision is an ack of ten arguments (see jobs/ack/ack_other_arguments.lua).
if #ARGV ~= args_read + other_count * 10 then return redis.error_reply('HOLDFAST_ARGUMENTS lease_reap') end
local other_acks = read_other_acks(tonumber(other_count))
check_keys()
check_permissions(meta, MOVE_COMMANDS)
for _, ack in ipairs(other_acks) do
  ack.is_reaped = true
  ack_results[#ack_results + 1] = ack_other(ack)
end
local CORRUPT_LEASE_EXTENSION_MS = 3600000
local expired_leases = {}
if limit ~= '0' then
  expired_leases = redis.call('ZRANGEBYSCORE', leases, '-inf', now, 'WITHSCORES', 'LIMIT', 0, limit)
end
local expired_ids, ids, expiries, definitions, runs = {}, {}, {}, {}, {}
local extended_leases, not_running_ids, deleted_ids = {}, {}, {}
for index = 1, #expired_leases, 2 do
  expired_ids[#expired_ids + 1] = expired_leases[index]
end
local all_definitions, all_runs = read('HMGET', defs, expired_ids), read('HMGET', run, expired_ids)
for index, id in ipairs(expired_ids) do
  local def, run_text, position = all_definitions[index], all_runs[index], #ids + 1
  local job = def and run_text and parse_header(def) and parse_run(run_text)
  -- The running states are R, and X if cancellation was requested.
  if job and job.state ~= 'R' and job.state ~= 'X' then
    add(not_running_ids, id)
  elseif not def then
    deleted_ids[#deleted_ids + 1] = id
  elseif not run_text and parse_header(def) then
    place_ready(id, parse_header(def), now)
    add(not_running_ids, id)
  elseif job then
    ids[position], expiries[position], runs[position] = id, expired_leases[index * 2], run_text
    -- The reaper does not need the payload, which follows the first three lines.
    definitions[position] = string.match(def, '^[^\n]*\n[^\n]*\n[^\n]*\n')
  else
    add(extended_leases, string.format('%.0f', now + CORRUPT_LEASE_EXTENSION_MS), id)
  end
end
write('ZADD', leases, extended_leases)
write('ZREM', leases, not_running_ids)
write('ZREM', leases, deleted_ids)
delete_jobs(deleted_ids)
return {
  table.concat(ack_results) .. released_mark(),
  string.format('%.0f', now),
  ids,
  expiries,
  definitions,
  runs,
  read('HMGET', terms, ids),
}
