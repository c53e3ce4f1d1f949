-- Suspends a job: its state becomes W, it moves to `scheduled`, and its attempt and crash counts are reset.
function APPLY.wait(ack, job, header)
  local stored, seen, awaits = checkpoint_store().open(ack.id), string.match(ack.terms, '^(%d+)(.*)$')
  stored.awaits = awaits
  Checkpoints.save()
  job.attempts, job.crashes = 0, '0'
  -- @guard redis-suspend-checks-signals
  if awaits ~= '' and stored.signalled > tonumber(seen) then
    -- A signal arrived after the run read its signals. Nothing else would wake the job, so queue it now.
    job.state, job.run_at = 'Q', now_text
    place_ready(ack.id, header, now)
  else
    job.state, job.run_at = 'W', string.format('%.0f', now + ack.extra)
    place_later(scheduled, ack.id, header, job.run_at)
  end
end
