INSERT INTO holdfast_schedule (ns, id, revision, look_at, body) VALUES (:ns, :id, :revision, :look_at, :body)
ON CONFLICT DO NOTHING
