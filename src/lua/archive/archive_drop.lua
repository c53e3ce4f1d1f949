-- Deletes those of the named parts of a bucket that no job points to.
--
--! keys: meta runs archive archive_trash archive_bucket
--! args:
--!   bucket    the name of the bucket
--!   is_audit  a `Flag`: whether the call names every part of the bucket
--! args per part:
--!   field
--! returns: 1, or 0 if nothing was done because the queue has become a topic
--! flags: allow-oom

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local permissions = require('lib/permissions')
local buckets = require('archive/buckets')

-- The run records have moved to the topic's keys, so every part would look unused.
if redis.call('HEXISTS', Key.meta, Meta.IS_TOPIC) == 1 then return 0 end
buckets.check_keys()
AssertType.sorted_set(Key.archive_trash)
permissions.check(Key.meta, permissions.MOVE_COMMANDS)

local ids, unused_fields, members = {}, {}, {}
for index = args_read + 1, #ARGV do
  table.insert(ids, PartField.id(ARGV[index]))
end
for index, run_record in ipairs(bulk.read('HMGET', Key.runs, ids)) do
  local field = ARGV[args_read + index]
  local own_bucket, letters = ArchivePointer.fields(run_record or '')
  local is_used = own_bucket == bucket and string.find(letters, PartField.letter(field), 1, true)
  if not is_used then table.insert(unused_fields, field) end
  table.insert(members, bucket .. ' ' .. field)
end
if is_audit == Flag.ON then redis.call('ZADD', Key.archive, clock.now_text, bucket) end
buckets.delete_parts(bucket, unused_fields)
bulk.write('ZREM', Key.archive_trash, members)
return 1
