--@include limits/keys/key_state
-- Removes the keys that have neither an override nor a pause from `key_settings`, which lists keys by digest.
local function unlist_keys(tenants)
  local members = {}
  for _, tenant in ipairs(tenants) do
    if not (has_override(tenant) or tenant.paused_until) then
      members[#members + 1] = redis.sha1hex(tenant.key) .. tenant.key
    end
  end
  write('ZREM', key_settings, members)
end
