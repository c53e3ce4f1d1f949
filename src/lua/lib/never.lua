-- When a job is due that waits for others: the last moment of 13 digits. So it stands in `scheduled`, where nothing takes it before its time.
local NEVER = '9999999999999'
