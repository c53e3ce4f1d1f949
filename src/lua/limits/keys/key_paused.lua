-- Finds the paused concurrency keys on one page of the keys that have an override or a pause.
-- A tenant is the parsed state of one concurrency key.
--
--! keys: meta key_state key_settings
--! args:
--!   limit   the size of the page
--!   cursor  the short digest after which the page starts, or empty
--! returns:
--!   next_cursor  empty on the last page
--!   paused_keys
--! flags: no-writes
--@include lib/now lib/batch limits/keys/key_state

limit = tonumber(limit)
local range_start = cursor == '' and '-' or '(' .. cursor .. SortsAfter.HEX
-- Members sort by the digest (SHA-1) of their key. One extra member shows whether another page follows.
local members = redis.call('ZRANGEBYLEX', Key.key_settings, range_start, '+', 'LIMIT', 0, limit + 1)
local key_names, paused_keys = {}, {}
for index = 1, math.min(#members, limit) do
  key_names[index] = KeyMember.key(members[index])
end
local get_tenant = load_keys(read_key_policy(), key_names)
for _, key in ipairs(key_names) do
  if get_tenant(key).paused_until then paused_keys[#paused_keys + 1] = key end
end
return { #members > limit and Digest.short(members[limit]) or '', paused_keys }
