-- Matches a parent's dependency rows by index (see record_by_id).
AND link.ns + 0 = :ns AND link.parent = ANY (ARRAY[input.id])
