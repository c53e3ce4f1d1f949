-- Deletes those of the named parts of a bucket that no job points to.
--
--! keys: meta runs archive archive_trash archive_bucket
--! args:
--!   bucket    the name of the bucket
--!   is_audit  a `Flag`: whether to check every part of the bucket instead of the named ones
--! args per part:
--!   field
--! returns: the number of parts checked, or nil if nothing was done because the queue has become a topic
--! flags: allow-oom

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local permissions = require('lib/permissions')
local buckets = require('archive/buckets')

-- The run records have moved to the topic's keys, so every part would look unused.
if redis.call('HEXISTS', Key.meta, Meta.IS_TOPIC) == 1 then return false end
buckets.check_keys()
AssertType.sorted_set(Key.archive_trash)
permissions.check(Key.meta, permissions.MOVE_COMMANDS)

-- The documented permissions lack HKEYS. Reading the parts here at least keeps their values off the network.
local function list_fields()
  local source, first, step = ARGV, args_read + 1, 1
  if is_audit == Flag.ON then
    source, first, step = redis.call('HGETALL', Key.archive_bucket), 1, 2
  end
  local fields = {}
  for index = first, #source, step do
    table.insert(fields, source[index])
  end
  return fields
end

local fields, ids, unused_fields, members = list_fields(), {}, {}, {}
for index, field in ipairs(fields) do
  ids[index] = PartField.id(field)
end
for index, run_record in ipairs(bulk.read('HMGET', Key.runs, ids)) do
  local field = fields[index]
  local own_bucket, letters = ArchivePointer.fields(run_record or '')
  local is_used = own_bucket == bucket and string.find(letters, PartField.letter(field), 1, true)
  if not is_used then table.insert(unused_fields, field) end
  table.insert(members, bucket .. ' ' .. field)
end
if is_audit == Flag.ON then redis.call('ZADD', Key.archive, clock.now_text, bucket) end
buckets.delete_parts(bucket, unused_fields)
bulk.write('ZREM', Key.archive_trash, members)
return #fields
