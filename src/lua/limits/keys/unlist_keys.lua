--@include limits/keys/key_state
-- Removes the keys that have neither an override nor a pause from `key_settings`, which lists keys by digest.
local function unlist_keys(list)
  local members = {}
  for _, each in ipairs(list) do
    if not (has_override(each) or each.paused_until) then members[#members + 1] = redis.sha1hex(each.key) .. each.key end
  end
  write('ZREM', key_settings, members)
end
