--@include jobs/waiting/place_job
-- A job that was taken out of scheduled or retrying is ready from now on. `job` is its parsed run.
local function make_due(id, head, job)
  job.state, job.updated, job.run_at = 'Q', now_text, now_text
  redis.call('HSET', run, id, run_text(job))
  place_ready(id, head, now)
end
