--@include limits/keys/key_state

-- Removes the concurrency keys that have neither an override nor a pause from `Key.key_settings`, so that listings no
-- longer show them. Each tenant is the state of one key (see key_state.lua).
local function unlist_keys(tenants)
  local members = {}
  for _, tenant in ipairs(tenants) do
    if not (has_override(tenant) or tenant.paused_until) then
      members[#members + 1] = redis.sha1hex(tenant.key) .. tenant.key
    end
  end
  batch_write('ZREM', Key.key_settings, members)
end
