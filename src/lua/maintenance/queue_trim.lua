-- Removes one batch of the finished jobs that exceed a retention count. The caller has found the cutoff, which is the
-- last of those jobs in finish order (see backends/shared/retention-by-count.ts).
--
--! keys: JOB_KEYS
--! args:
--!   state            `completed`, `cancelled` or `dlq`
--!   after            the sequence number after which to scan
--!   last             the last sequence number to scan
--!   cutoff_at        the finish time of the cutoff
--!   cutoff_sequence  its sequence number
--!   set_back_ms      a finish time that is further in the future counts as 0
--!   limit            the most jobs to remove
--! args per type:
--!   job_type  a type that may be removed. If none is given, every type may be removed
--! returns:
--!   removed     the number of jobs removed
--!   next_after  the `after` of the next batch, or empty at the end
--! flags: allow-oom

local clock = require('lib/clock')
local finishing = require('lib/finishing')
local permissions = require('lib/permissions')
local finish = require('jobs/ack/finish')
local finish_times = require('maintenance/finish_times')
local parent_side = Variant.DEPENDENCIES and require('dependencies/parent_side')

local PAGE_SIZE = 250

local function is_surplus(finished_at, sequence)
  local at = finished_at > clock.now + set_back_ms and 0 or finished_at
  return at < tonumber(cutoff_at) or (at == tonumber(cutoff_at) and sequence <= tonumber(cutoff_sequence))
end

local removable_types = {}
for arg_index = args_read + 1, #ARGV do
  removable_types[ARGV[arg_index]] = true
end

local function has_removable_type(id)
  if #ARGV == args_read then return true end
  local definition = redis.call('HGET', Key.definitions, id) or ''
  return removable_types[Definition.job_type(definition) or '']
end

-- A parent (a job that others depend on) must stay until its children have finished, so it is pinned: marked for later
-- removal. Returns whether the job is a parent.
local function pin_if_parent(id)
  if not Variant.DEPENDENCIES then return false end
  if not ParentRecord.has_children(redis.call('HGET', Key.parents, id) or '') then return false end
  parent_side.pin(id)
  return true
end

local queue = finishing.open_queue()
permissions.check(Key.meta, permissions.MOVE_COMMANDS)

local may_hold = queue.has_sequences and state == 'dlq' -- a dead letter that holds its sequence must stay
local ids, sequences, times = finish_times.read_page(state, after, last, PAGE_SIZE)
local removed_ids, next_after = {}, sequences[PAGE_SIZE]
for index, id in ipairs(ids) do
  if
    is_surplus(times[index], sequences[index])
    and has_removable_type(id)
    and not (may_hold and require('sequences/hold_sequence').is_holding(id))
    and not pin_if_parent(id)
  then
    table.insert(removed_ids, id)
    if #removed_ids >= tonumber(limit) then
      next_after = sequences[index]
      break
    end
  end
end
if #removed_ids > 0 then finish.remove_finished(queue, removed_ids) end
return finishing.reply({ #removed_ids, next_after or '' })
