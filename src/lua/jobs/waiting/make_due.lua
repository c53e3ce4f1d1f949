--@include jobs/waiting/place_job
-- Makes a job runnable now, after the caller removed it from `scheduled` or `retrying`. `job` is its parsed run.
local function make_due(id, header, job)
  job.state, job.updated, job.run_at = 'Q', now_text, now_text
  redis.call('HSET', run, id, format_run(job))
  place_ready(id, header, now)
end
