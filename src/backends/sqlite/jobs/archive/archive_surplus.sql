SELECT seq FROM holdfast_archive INDEXED BY holdfast_archive_lane
WHERE ns = :ns AND lane = :queue AND state = :state ORDER BY seq DESC LIMIT 1 OFFSET :count
