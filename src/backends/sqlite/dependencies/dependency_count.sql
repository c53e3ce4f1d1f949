-- Counts the children of a parent, and how many of them are triggers. Each `link` row is one dependency. The id of a
-- trigger starts with `~`, which sorts after all job ids.
SELECT count(*) AS children, count(*) FILTER (WHERE child >= '~') AS triggers
FROM holdfast_link
WHERE ns = :ns AND parent = :id
