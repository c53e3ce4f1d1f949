-- Forces one primary key lookup per batch (see by_id).
AND lease.ns = ANY (ARRAY[:ns + 0 * length(remaining_batch.token)]) AND lease.token = remaining_batch.token
