-- Recovers jobs whose worker stopped renewing their leases. The reaper calls this script twice: first to list the
-- expired leases, and then to apply its decision about each job, such as to queue it again.
--
--! keys: JOB_KEYS key_order key_state key_expiry
--! args:
--!   page            the most expired leases to return, and optionally a space and the number to skip first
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
--!   codes  an `AckCode` per decision, then a `ReplySuffix` if that has unblocked another job
--!   now    the server's time
--!   ids    the jobs with expired leases. Four lists in the same order follow: expiry times, definitions, run records
--!          and retry settings
--! flags: allow-oom

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local finishing = require('lib/finishing')
local job_record = require('lib/job_record')
local permissions = require('lib/permissions')
local free_keys = require('deduplication/free_keys')
local ack_other = require('jobs/ack/ack_other')
local finish = require('jobs/ack/finish')
local add_waiting = require('jobs/waiting/add_waiting')
local owner_retention = require('maintenance/owner_retention')

local CORRUPT_LEASE_EXTENSION_MS = 3600 * 1000 -- 1 hour

-- Handles an expired lease that the reaper cannot decide on, because its job is corrupt or was changed by hand.
local function repair_lease(queue, id, header, run_record, run)
  if header and not run_record then
    -- Only the run record is missing, so the job can start again.
    add_waiting.add_ready(queue, id, header, clock.now)
    redis.call('ZREM', Key.leases, id)
  elseif run then
    -- The job is intact but not running, so the lease is a leftover.
    redis.call('ZREM', Key.leases, id)
  else
    -- Extend the lease of a corrupt job, so that it does not hide other expired leases.
    redis.call('ZADD', Key.leases, Format.integer(clock.now + CORRUPT_LEASE_EXTENSION_MS), id)
  end
end

-- Returns the running jobs with expired leases, as the lists of the reply. It repairs any other expired lease, and
-- deletes the remains of jobs that have no definition.
local function find_expired_and_repair(queue)
  local expired = { ids = {}, expiries = {}, definitions = {}, runs = {} }
  if page == '0' then return expired end
  local limit, offset = string.match(page, '^(%S*) ?(.*)$')
  if offset == '' then offset = '0' end
  local ids, expiry_by_id, deleted_ids = {}, {}, {}
  local leases = redis.call('ZRANGEBYSCORE', Key.leases, '-inf', clock.now, 'WITHSCORES', 'LIMIT', offset, limit)
  for id, expiry in bulk.each_pair(leases) do
    table.insert(ids, id)
    expiry_by_id[id] = expiry
  end
  local definitions, run_records = bulk.read('HMGET', Key.definitions, ids), bulk.read('HMGET', Key.runs, ids)
  for index, id in ipairs(ids) do
    local definition, run_record = definitions[index], run_records[index]
    local header = definition and job_record.parse_header(definition)
    local run = header and run_record and job_record.parse_run(run_record)
    if run and RunRecord.is_running(run_record) then
      local row = #expired.ids + 1
      expired.ids[row], expired.expiries[row] = id, expiry_by_id[id]
      expired.definitions[row], expired.runs[row] = Definition.without_payload(definition), run_record
    elseif definition then
      repair_lease(queue, id, header, run_record, run)
    else
      table.insert(deleted_ids, id)
    end
  end
  bulk.write('ZREM', Key.leases, deleted_ids)
  finish.delete_jobs(queue, deleted_ids)
  return expired
end

if #ARGV ~= args_read + decision_count * ArgCount.OTHER_ACK then
  return redis.error_reply('HOLDFAST_ARGUMENTS lease_reap')
end
local decisions = ack_other.read(args_read, #ARGV)
local queue = finishing.open_queue()
permissions.check(Key.meta, permissions.MOVE_COMMANDS)
local ack_codes = {}
for index, ack in ipairs(decisions) do
  ack.is_reaped = true -- the ack then applies only if the lease is still expired
  local finish_kind = ack.kind == 'dead' and 'dead' or 'cancelled'
  ack.retention_ms = owner_retention.raise(ack.id, finish_kind, ack.retention_ms)
  ack_codes[index] = ack_other.apply(queue, ack)
end
local expired = find_expired_and_repair(queue)
local codes = table.concat(ack_codes) .. free_keys.released_suffix(queue)
local retry_settings = bulk.read('HMGET', Key.retry_settings, expired.ids)
local reply =
  { codes, clock.now_text, expired.ids, expired.expiries, expired.definitions, expired.runs, retry_settings }
return finishing.reply(reply)
