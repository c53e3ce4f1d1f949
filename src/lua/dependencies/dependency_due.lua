--! keys: meta defs run aside parents children untold leaving waits open_parents questions released
--! args: ended_max asking_max leaving_max
--! flags: allow-oom
--! returns: parents that have ended with children to tell, as `links.lua` names them; children that ask, each with the parents that it waits for; parents that are to go, each with when it ended and children; now; 1 when more children may ask
-- Names what is left over of links, and puts off the next look at what it names: by 2 s at first, then twice as long each time, up to an hour.
--@include lib/now
--@include dependencies/parent_record
--@include dependencies/poll_parents
--@include dependencies/list_children
--@include lib/permissions
for _, hash in ipairs({ meta, defs, run }) do redis.call('HLEN', hash) end
permit(meta, MOVES)

-- What is left of a job that is gone, once all were told.
local function drop_notes(id)
  local members = noted_under(id, 'a', 'd', CHUNK)
  write('ZREM', children, members)
  if #members == CHUNK then return end
  redis.call('HDEL', parents, id)
  redis.call('ZREM', untold, id)
end

for _, id in ipairs(redis.call('ZRANGEBYSCORE', untold, '-inf', '+inf', 'LIMIT', 0, ended_max)) do
  local parent, before = parent_of(redis.call('HGET', parents, id)), #ended_parents
  if parent.state ~= '-' then name_ended(id, parent) end
  if #ended_parents == before and named < NAMED_MAX then
    if has_mark(parent, 'x') then drop_notes(id) else redis.call('ZREM', untold, id) end
  end
end

local asking, has_more = asking_children(tonumber(asking_max))
local going, seen = {}, 0
for _, id in ipairs(redis.call('ZRANGEBYSCORE', leaving, '-inf', now, 'LIMIT', 0, leaving_max)) do
  if seen >= NAMED_MAX then break end
  local parent = parent_of(redis.call('HGET', parents, id))
  spread(id, parent)
  local entry = children_of(id, '', CHILDREN_MAX)
  seen = seen + #entry
  table.insert(entry, 1, string.match(redis.call('HGET', run, id) or '', ',(%d+),') or now_text)
  table.insert(entry, 1, id)
  going[#going + 1] = entry
  redis.call('ZADD', leaving, next_look(parent.looks), id)
  parent.looks = math.min(parent.looks + 1, 12)
  keep_parent(id, parent)
end
if redis.call('EXISTS', parents, waits) == 0 and redis.call('HEXISTS', meta, 'feed') == 0 then redis.call('HDEL', meta, 'linked') end
return { ended_parents, asking, going, now_text, has_more and 1 or 0 }
