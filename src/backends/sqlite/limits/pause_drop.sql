UPDATE holdfast_lane SET pause_since = NULL, pause_by = NULL, pause_reason = NULL WHERE ns = :ns AND lane = :queue AND paused = 0
