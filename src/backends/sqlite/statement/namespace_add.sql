INSERT INTO hf_namespace (name) VALUES (:name) ON CONFLICT DO NOTHING
