--! keys: meta defs run fifo ready scheduled retrying aside leases deadlines idempotency keyed dedupe failures terms history outputs progress logs steps stepped completed cancelled dlq keep keep_outputs concurrency parked
--! args: ...
--! flags: allow-oom
--! returns: one letter per id: m removed, r running, n not found; then ! if a follow-up was released
-- Removes jobs that are not running, with all of their data. It also cleans up after a job whose definition was deleted
-- by hand.
--@include lib/now
--@include lib/batch
--@include jobs/control/remove_job
--@include lib/check_keys
--@include lib/permissions
check_keys()
check_permissions(meta, MOVE_COMMANDS)
local letters = {}
for at = 1, #ARGV do
  local id = ARGV[at]
  local def, text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  local stays = def and is_running(text)
  letters[at] = stays and 'r' or def and 'm' or 'n'
  if not stays then remove_job(id, def, text) end
end
return table.concat(letters) .. released_mark()
