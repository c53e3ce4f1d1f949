-- Counts the children of a parent. Each `link` row is one dependency.
SELECT count(*) AS children
FROM holdfast_link
WHERE ns = :ns AND parent = :id
