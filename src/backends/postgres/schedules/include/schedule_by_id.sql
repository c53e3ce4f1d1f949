-- Forces one index lookup per schedule id (see by_id).
schedule.ns = ANY (ARRAY[:ns + 0 * input.i::integer]) AND schedule.id = input.id
