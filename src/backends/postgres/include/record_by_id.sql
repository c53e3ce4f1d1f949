-- Forces one index lookup per archive id (see by_id). `+ 0` rules out indexes that start with the namespace.
AND archive.ns + 0 = :ns AND archive.id = ANY (ARRAY[input.id])
