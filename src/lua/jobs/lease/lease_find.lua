--! keys: defs run leases terms stepped
--! args: owner from count
--! flags: no-writes
--! returns: now_us; the number of leases scanned; ids, definitions, runs and terms of the jobs whose token contains `owner`; per job, non-nil if it has checkpoints
-- Finds the jobs of a claim whose reply was lost, one page of leases at a time. `owner` is `:worker:nonce.`.
--@include lib/now
--@include lib/batch
local scanned = redis.call('ZRANGE', leases, from, from + count - 1)
local ids, runs, resumed = {}, {}, {}
for index, text in ipairs(read('HMGET', run, scanned)) do
  if text and string.find(text, owner, 1, true) then
    ids[#ids + 1] = scanned[index]
    runs[#runs + 1] = text
    resumed[#ids] = redis.call('ZSCORE', stepped, scanned[index])
  end
end
return { string.format('%.0f', now_us), #scanned, ids, read('HMGET', defs, ids), runs, read('HMGET', terms, ids), resumed }
