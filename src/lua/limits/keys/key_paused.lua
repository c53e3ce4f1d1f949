--! keys: meta key_state key_settings
--! args: limit cursor
--! flags: no-writes
--! returns: the next cursor or empty; the paused keys
-- Checks up to `limit` concurrency keys with an override or a pause, in the order of key_list.lua.
--@include lib/now
--@include lib/batch
--@include limits/keys/key_state
limit = tonumber(limit)
local range_start = cursor == '' and '-' or '(' .. cursor .. 'g'
local members = redis.call('ZRANGEBYLEX', key_settings, range_start, '+', 'LIMIT', 0, limit + 1)
local names, paused_keys = {}, {}
for index = 1, math.min(#members, limit) do
  names[index] = string.sub(members[index], 41)
end
local get_tenant = load_keys(read_key_policy(), names)
for _, key in ipairs(names) do
  if get_tenant(key).paused_until then paused_keys[#paused_keys + 1] = key end
end
return { #members > limit and string.sub(members[limit], 1, 20) or '', paused_keys }
