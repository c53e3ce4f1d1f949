--! keys: defs run leases terms stepped
--! args: owner from count
--! flags: no-writes
--! returns: now_us, how many leases were looked at, ids, definitions, runs and terms of those whose token has `:worker:nonce.` in it, and for each something if it has steps
-- Finds what a claim was given whose answer was lost, page by page.
--@include lib/now
--@include lib/batch
local looked = redis.call('ZRANGE', leases, from, from + count - 1)
local ids, runs, resumed = {}, {}, {}
for index, text in ipairs(read('HMGET', run, looked)) do
  if text and string.find(text, owner, 1, true) then
    ids[#ids + 1] = looked[index]
    runs[#runs + 1] = text
    resumed[#ids] = redis.call('ZSCORE', stepped, looked[index])
  end
end
return { string.format('%.0f', now_us), #looked, ids, read('HMGET', defs, ids), runs, read('HMGET', terms, ids), resumed }
