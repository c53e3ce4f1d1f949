-- A job sleeps: W in `run` and its member in `scheduled`, with its whole budget again.
function APPLY.wait(s, job, head)
  local shelf, seen, awaits = shelves().open(s.id), string.match(s.terms, '^(%d+)(.*)$')
  shelf.awaits = awaits
  Shelves.save()
  job.attempts, job.crashes = 0, '0'
  -- @guard redis-suspend-checks-signals
  if awaits ~= '' and shelf.signalled > tonumber(seen) then
    -- Nobody would wake it for a signal that came since the run looked.
    job.state, job.run_at = 'Q', now_text
    place_ready(s.id, head, now)
  else
    job.state, job.run_at = 'W', string.format('%.0f', now + s.extra)
    place_later(scheduled, s.id, head, job.run_at)
  end
end
