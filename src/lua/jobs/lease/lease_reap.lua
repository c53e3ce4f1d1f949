--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: limit other_count ...10
--! flags: allow-oom
--! returns: ack results (then ! if a follow-up was released), now, then the ids, expiry times, definitions, runs and terms of up to `limit` expired leases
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
if #ARGV ~= args_read + other_count * 10 then return redis.error_reply('HOLDFAST_ARGUMENTS lease_reap') end
local other_acks = read_other_acks(tonumber(other_count))
check_keys()
check_permissions(meta, MOVE_COMMANDS)
for _, each in ipairs(other_acks) do ack_results[#ack_results + 1] = ack_other(each, true) end
local found = limit == '0' and {} or redis.call('ZRANGEBYSCORE', leases, '-inf', now, 'WITHSCORES', 'LIMIT', 0, limit)
local scanned, ids, expiries, definitions, runs, postponed, stray, gone = {}, {}, {}, {}, {}, {}, {}, {}
for index = 1, #found, 2 do scanned[#scanned + 1] = found[index] end
local all_definitions, all_runs = read('HMGET', defs, scanned), read('HMGET', run, scanned)
for index, id in ipairs(scanned) do
  local def, text, n = all_definitions[index], all_runs[index], #ids + 1
  local job = def and text and parse_header(def) and parse_run(text)
  if job and job.state ~= 'R' and job.state ~= 'X' then
    add(stray, id)
  elseif not def then
    gone[#gone + 1] = id
  elseif not text and parse_header(def) then
    place_ready(id, parse_header(def), now)
    add(stray, id)
  elseif job then
    -- The reaper does not need the payload.
    ids[n], expiries[n], definitions[n], runs[n] = id, found[index * 2], string.match(def, '^[^\n]*\n[^\n]*\n[^\n]*\n'), text
  else
    add(postponed, string.format('%.0f', now + 3600000), id)
  end
end
write('ZADD', leases, postponed)
write('ZREM', leases, stray)
write('ZREM', leases, gone)
delete_jobs(gone)
return { table.concat(ack_results) .. released_mark(), string.format('%.0f', now), ids, expiries, definitions, runs, read('HMGET', terms, ids) }
