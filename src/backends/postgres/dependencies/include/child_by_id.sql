-- Forces one index lookup per child id (see record_by_id).
AND child.ns + 0 = :ns AND child.id = ANY (ARRAY[input.id])
