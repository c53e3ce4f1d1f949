/** Selects the keep-alive settings that a session has changed from their defaults, such as `count=3 idle=30`. */
export const KEEP_ALIVE = `SELECT coalesce(string_agg(substr(name, 16) || '=' || setting, ' ' ORDER BY name), '') AS settings
FROM pg_settings WHERE name LIKE 'tcp_keepalives%' AND source <> 'default'`
