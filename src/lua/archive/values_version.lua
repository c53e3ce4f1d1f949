-- Detects the changes that a run record does not show, between the read of a finished job and its move to the archive.
-- A swap replaces a value. A job that is archived and restored gets its old run record back, but a client that has read
-- its hashes in between has missed values.

local function read()
  local swap_count, last_restore = unpack(redis.call('HMGET', Key.meta, Meta.SWAP_COUNT, Meta.LAST_RESTORE))
  return (swap_count or '') .. (last_restore and ' ' .. last_restore or '')
end

-- A rollback may have passed this queue after the client read the namespace's setting.
local function allows_move(version)
  return redis.call('HEXISTS', Key.meta, Meta.ARCHIVE_CLOSED) == 0 and read() == version
end

return { read = read, allows_move = allows_move }
