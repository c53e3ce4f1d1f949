--! keys: meta defs run ready scheduled retrying aside deadlines steps stepped feed
--! args: ...
--! flags: allow-oom
--! returns: one letter an id: p promoted, i in another state, n not found, x damaged
-- Makes scheduled and retrying jobs due now. One that sleeps gets a signal without a name, which ends its first wait.
--@include lib/now
--@include streams/feed_moves
--@include jobs/waiting/make_due
--@include steps/checkpoint_store
--@include lib/permissions
--@include lib/never
for _, set in ipairs({ ready, scheduled, retrying, aside, deadlines, stepped }) do redis.call('ZCARD', set) end
redis.call('HLEN', steps)
permit(defs, MOVES)
local letters = {}
for at = 1, #ARGV do
  local id = ARGV[at]
  local def, text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  if not def then
    letters[at] = 'n'
  elseif not header_of(def) or (text and not run_of(text)) then
    letters[at] = 'x'
  else
    local head = header_of(def)
    local member = delayed_member(id, head)
    local due = redis.call('ZSCORE', scheduled, member)
    if due == NEVER or redis.call('ZREM', scheduled, member) + redis.call('ZREM', retrying, member) == 0 then
      letters[at] = 'i'
    else
      local job = text and run_of(text) or
        { token = '', attempts = 0, crashes = '0', sequence = head.sequence, started = '' }
      if due and job.state == 'W' then shelves().signal(Shelves.open(id), '""\nu') end
      make_due(id, head, job)
      letters[at] = 'p'
    end
  end
end
if Shelves then Shelves.save() end
fed.write()
return table.concat(letters)
