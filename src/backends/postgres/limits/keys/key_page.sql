-- Lists the keys that have state, in order. `with_settings` keeps only those with an override or a pause.
--! args: queue text, after text, with_settings integer, limit bigint
SELECT key FROM holdfast.key_state
WHERE ns = $1 AND lane = $2::text AND key > $3::text AND ($4::integer = 0 OR settings IS NOT NULL)
ORDER BY key LIMIT $5::bigint
