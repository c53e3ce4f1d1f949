--! keys: meta keep keep_outputs parents children untold leaving
--! args: ...2
--! flags: allow-oom
--! returns: how many notes were taken back; as many as a call takes back: there may be more
-- Takes back what is noted under jobs. Retention removes them then if their time is over.
-- Each id is followed by the number of its finished children. A parent with more children has a new one, and is skipped.
--@include lib/now
--@include dependencies/parent_record
--@include lib/permissions
local NOTES_MAX = 1000
for _, set in ipairs({ keep, keep_outputs }) do redis.call('ZCARD', set) end
permit(meta, MOVES)
local count = 0
for at = 1, #ARGV, 2 do
  local id = ARGV[at]
  spread(id, parent_of(redis.call('HGET', parents, id)))
  local is_unused = redis.call('ZLEXCOUNT', children, '[' .. id .. ' a', '(' .. id .. ' d') <= tonumber(ARGV[at + 1])
  local members = is_unused and count < NOTES_MAX and noted_under(id, 'a', 'd', NOTES_MAX - count) or {}
  write('ZREM', children, members)
  count = count + #members
  if is_unused and count < NOTES_MAX then
    local parent = parent_of(redis.call('HGET', parents, id))
    if has_mark(parent, 't') then redis.call('ZADD', keep, now_text, id) end
    if has_mark(parent, 'o') then redis.call('ZADD', keep_outputs, now_text, id) end
    if parent.replayed == '' then redis.call('HDEL', parents, id)
    else
      parent.marks = ''
      keep_parent(id, parent)
    end
    for _, set in ipairs({ untold, leaving }) do redis.call('ZREM', set, id) end
  end
end
return count
