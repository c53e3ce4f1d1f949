-- Sets the offset of the oldest retained event.
UPDATE holdfast_part SET first = :first WHERE part = :part
