-- Forces one index lookup per parent id (see record_by_id).
AND parent.ns + 0 = :ns AND parent.id = ANY (ARRAY[input.id])
