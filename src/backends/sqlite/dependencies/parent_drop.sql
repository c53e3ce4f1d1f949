-- Deletes the dependency rows of a parent whose record is gone, once all of its children have been notified.
DELETE FROM holdfast_link
WHERE ns = :ns
  AND parent = (
    SELECT id
    FROM holdfast_parent
    WHERE ns = :ns
      AND id = :id
      AND telling = 0
      AND NOT EXISTS (
        SELECT 1
        FROM holdfast_job AS job
        WHERE job.ns = :ns AND job.id = :id
      )
      AND NOT EXISTS (
        SELECT 1
        FROM holdfast_archive AS archive
        WHERE archive.ns = :ns AND archive.id = :id
      )
  );

DELETE FROM holdfast_parent
WHERE ns = :ns
  AND id = :id
  AND telling = 0
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_job AS job
    WHERE job.ns = :ns AND job.id = :id
  )
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_archive AS archive
    WHERE archive.ns = :ns AND archive.id = :id
  )
