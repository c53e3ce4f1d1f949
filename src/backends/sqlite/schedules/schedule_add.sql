-- Inserts a schedule unless its id exists. `look_at` is the time at which the schedule must next be checked.
INSERT INTO holdfast_schedule (ns, id, revision, look_at, body)
VALUES (:ns, :id, :revision, :look_at, :body)
ON CONFLICT DO NOTHING
