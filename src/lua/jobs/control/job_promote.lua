--! keys: meta defs run ready scheduled retrying aside deadlines steps stepped feed
--! args: ...
--! flags: allow-oom
--! returns: one letter per id: p promoted, i invalid state, n not found, x corrupt
-- Makes scheduled and retrying jobs due now. A suspended job gets a nameless signal, which ends its first wait.
--@include lib/now
--@include streams/feed_moves
--@include jobs/waiting/make_due
--@include steps/checkpoint_store
--@include lib/permissions
--@include lib/never
for _, set in ipairs({ ready, scheduled, retrying, aside, deadlines, stepped }) do redis.call('ZCARD', set) end
redis.call('HLEN', steps)
check_permissions(defs, MOVE_COMMANDS)
local letters = {}
for at = 1, #ARGV do
  local id = ARGV[at]
  local def, text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  if not def then
    letters[at] = 'n'
  elseif not parse_header(def) or (text and not parse_run(text)) then
    letters[at] = 'x'
  else
    local header = parse_header(def)
    local member = delayed_member(id, header)
    local due = redis.call('ZSCORE', scheduled, member)
    if due == NEVER or redis.call('ZREM', scheduled, member) + redis.call('ZREM', retrying, member) == 0 then
      letters[at] = 'i'
    else
      local job = text and parse_run(text) or
        { token = '', attempts = 0, crashes = '0', sequence = header.sequence, started = '' }
      if due and job.state == 'W' then checkpoint_store().signal(Checkpoints.open(id), '""\nu') end
      make_due(id, header, job)
      letters[at] = 'p'
    end
  end
end
if Checkpoints then Checkpoints.save() end
feed_writer.write()
return table.concat(letters)
