-- Returns the key if another transaction has locked it. That never happens, because SQLite has a single writer.
SELECT :name AS name
WHERE 0
