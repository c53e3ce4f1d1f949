-- No child is noted under it any more, and retention applies to it.
UPDATE holdfast_archive SET keep_until = parent.keep_until, output_until = parent.output_until FROM holdfast_parent AS parent
WHERE parent.ns = :ns AND parent.id = :id AND parent.state IS NOT NULL AND holdfast_archive.ns = :ns AND holdfast_archive.id = :id;

DELETE FROM holdfast_link WHERE ns = :ns AND parent = :id;

DELETE FROM holdfast_parent WHERE ns = :ns AND id = :id
