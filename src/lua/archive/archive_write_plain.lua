-- Moves plain jobs (see hot_values.lua) into a bucket, unless one of them has changed since the client read it. The
-- client has built the new records, so the number of commands is fixed. The reference is archive_write.lua, and
-- `bulk.test.ts` checks that both store the same bytes.
--
--! keys: meta definitions runs outputs progress logs failures archive archive_bucket
--! args:
--!   bucket    the name of the bucket
--!   version   as archive_read.lua has returned it
--!   old_runs  the run records that the client has read, between line feeds
--!   bytes     the size of all parts
--! more args: four lists with an entry per job: the ids, the new run records, the new definitions and the main parts
--! returns: the number of jobs moved, which is all or none
--! flags: allow-oom

local clock = require('lib/clock')
local permissions = require('lib/permissions')
local buckets = require('archive/buckets')
local values_version = require('archive/values_version')

local RUNS, DEFINITIONS, PARTS, LIST_COUNT = 1, 2, 3, 4
local count = (#ARGV - args_read) / LIST_COUNT
local first_id, last_id = args_read + 1, args_read + count

if not values_version.allows_move(version) then return 0 end
local runs = redis.call('HMGET', Key.runs, unpack(ARGV, first_id, last_id))
for index = 1, count do
  if not runs[index] then return 0 end
end
if table.concat(runs, '\n') ~= old_runs then return 0 end

-- HLEN also checks the type of each key, before the script writes.
local used_hashes = {}
for _, hash in ipairs({ Key.outputs, Key.progress, Key.logs, Key.failures }) do
  if redis.call('HLEN', hash) > 0 then table.insert(used_hashes, hash) end
end
buckets.check_keys()
AssertType.hash(Key.definitions)
permissions.check(Key.meta, permissions.MOVE_COMMANDS)

local fields = {}
local function write_list(hash, list, prefix)
  for index = 1, count do
    local id = ARGV[args_read + index]
    fields[2 * index - 1], fields[2 * index] = prefix and prefix .. id or id, ARGV[args_read + list * count + index]
  end
  redis.call('HSET', hash, unpack(fields))
end

buckets.add_bytes(tonumber(bytes))
redis.call('ZADD', Key.archive, clock.now_text, bucket)
write_list(Key.archive_bucket, PARTS, ArchivePointer.MAIN_PART)
write_list(Key.runs, RUNS)
write_list(Key.definitions, DEFINITIONS)
for _, hash in ipairs(used_hashes) do
  redis.call('HDEL', hash, unpack(ARGV, first_id, last_id))
end
return count
