-- Returns the progress of a live or archived job, or no row if it has reported none.
SELECT id, progress
FROM holdfast_job
WHERE ns = :ns AND id = :id AND progress IS NOT NULL
UNION ALL
SELECT id, progress
FROM holdfast_archive
WHERE ns = :ns AND id = :id AND progress IS NOT NULL
LIMIT 1
