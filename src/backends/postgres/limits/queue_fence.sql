-- Waits for claims in flight and blocks new ones until commit, so that every later claim sees the new policy.
LOCK TABLE holdfast.lane IN EXCLUSIVE MODE
