-- Forces one index lookup per deduplication key (see record_by_id).
AND key.ns + 0 = :ns AND key.name = ANY (ARRAY[input.name])
