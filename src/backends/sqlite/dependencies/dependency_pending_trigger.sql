-- Returns a row for a parent with a hook or caller trigger that has not been confirmed (`told` is 0). Such a trigger
-- needs the parent's record. The id of a trigger starts with `~`, which sorts after all job ids.
SELECT parent
FROM holdfast_link
WHERE ns = :ns
  AND parent = :id
  AND child >= '~'
  AND told = 0
  AND (child LIKE '~hook/%' OR child LIKE '~caller/%')
LIMIT 1
