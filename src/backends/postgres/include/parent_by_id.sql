-- Forces one index lookup per parent id (see record_by_id).
AND parent.ns + 0 = $1 AND parent.id = ANY (ARRAY[input.id])
