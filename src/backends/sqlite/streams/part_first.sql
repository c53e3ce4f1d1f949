-- The oldest event that is kept from now on.
UPDATE holdfast_part SET first = :first WHERE part = :part
