-- Changes the mark of `holdfast move`, and closes or opens the namespace's own keys. While they are closed, no queue or
-- stream can be registered, so the caller can list all of them and apply the change with move_slot.lua.
--
--! keys: move_mark move_version closed feed closed_feed streams closed_streams schedule_jobs closed_schedule_jobs
--! args:
--!   expected   the current text, or empty
--!   text       the new text
--!   is_closed  a `Flag`
--! returns: the version of this change, or nil if the mark has another text
--! flags: allow-oom

local clock = require('lib/clock')
local permissions = require('lib/permissions')
local blocked_keys = require('move/blocked_keys')

local stored = string.sub(redis.call('GET', Key.move_mark) or '', 2)
if stored ~= expected and stored ~= text then return false end
-- The time keeps versions increasing after a failover has lost the latest one.
local version = Format.integer(math.max(clock.now_us, (redis.call('GET', Key.move_version) or 0) + 1))
local is_closing, was_closed = is_closed == Flag.ON, redis.call('GET', Key.closed) ~= false
permissions.check(Key.closed, { 'SET', 'DEL' })

-- These keys are read to register a queue, to create a stream and to change a schedule.
if is_closing ~= was_closed then
  blocked_keys.set_blocked(Key.feed, Key.closed_feed, is_closing)
  blocked_keys.set_blocked(Key.streams, Key.closed_streams, is_closing)
  blocked_keys.set_blocked(Key.schedule_jobs, Key.closed_schedule_jobs, is_closing)
end
if is_closing then
  redis.call('SET', Key.closed, text)
else
  redis.call('DEL', Key.closed)
end
redis.call('SET', Key.move_version, version)
redis.call('SET', Key.move_mark, is_closed .. text)
return version
