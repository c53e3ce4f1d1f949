-- Unpins a parent: restores its retention times and deletes its dependency rows.
UPDATE holdfast_archive
SET
  keep_until = parent.keep_until,
  output_until = parent.output_until
FROM holdfast_parent AS parent
WHERE parent.ns = :ns
  AND parent.id = :id
  AND parent.state IS NOT NULL
  AND holdfast_archive.ns = :ns
  AND holdfast_archive.id = :id;

DELETE FROM holdfast_link
WHERE ns = :ns AND parent = :id;

DELETE FROM holdfast_parent
WHERE ns = :ns AND id = :id
