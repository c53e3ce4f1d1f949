-- Lists the children of a parent that have not been notified at level `news`.
SELECT parent, child FROM holdfast_link WHERE ns = :ns AND parent = :id AND told < :news ORDER BY child LIMIT :limit
