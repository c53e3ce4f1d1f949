-- Forces one primary key lookup per job (see by_id). `+ 0` rules out indexes that start with the namespace.
AND job.seq = ANY (ARRAY[input.seq]) AND job.ns + 0 = :ns
