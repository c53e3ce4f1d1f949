-- Suspends a job that sleeps or waits for a signal: its state becomes W, it moves to `scheduled`, and its attempt and
-- crash counts are reset. This file is part of jobs/ack/ack_other.lua.
function APPLY.wait(ack, job, header)
  local checkpoints, signals_seen, awaits = checkpoint_store().open(ack.id), string.match(ack.terms, '^(%d+)(.*)$')
  checkpoints.awaits = awaits
  Checkpoints.save()
  job.attempts, job.crashes = 0, '0'
  -- @guard redis-suspend-checks-signals
  if awaits ~= '' and checkpoints.signalled > tonumber(signals_seen) then
    -- A signal arrived after the run read its signals. Nothing else would wake the job, so queue it now.
    job.state, job.run_at = 'Q', now_text
    place_ready(ack.id, header, now)
  else
    job.state, job.run_at = 'W', string.format('%.0f', now + ack.extra)
    place_delayed(scheduled, ack.id, header, job.run_at)
  end
end
