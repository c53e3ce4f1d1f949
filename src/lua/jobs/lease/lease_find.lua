--! keys: defs run leases terms stepped
--! args: owner first_rank count
--! flags: no-writes
--! returns: now_us; the number of leases scanned; ids, definitions, runs and terms of the jobs whose token contains
--!   `owner`; per job, non-nil if it has checkpoints
-- Finds the jobs of a claim whose reply was lost, one page of leases at a time. `owner` is `:worker:nonce.`.
--@include lib/now
--@include lib/batch
local leased_ids = redis.call('ZRANGE', leases, first_rank, first_rank + count - 1)
local ids, runs, has_checkpoints = {}, {}, {}
for index, run_text in ipairs(read('HMGET', run, leased_ids)) do
  if run_text and string.find(run_text, owner, 1, true) then
    ids[#ids + 1] = leased_ids[index]
    runs[#runs + 1] = run_text
    has_checkpoints[#ids] = redis.call('ZSCORE', stepped, leased_ids[index])
  end
end
return {
  string.format('%.0f', now_us),
  #leased_ids,
  ids,
  read('HMGET', defs, ids),
  runs,
  read('HMGET', terms, ids),
  has_checkpoints,
}
