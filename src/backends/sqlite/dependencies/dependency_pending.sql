-- Children that have not heard the news.
SELECT parent, child FROM holdfast_link WHERE ns = :ns AND parent = :id AND told < :news ORDER BY child LIMIT :limit
