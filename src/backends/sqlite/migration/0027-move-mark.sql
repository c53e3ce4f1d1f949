-- The part that a namespace has in `holdfast move`.
ALTER TABLE holdfast_namespace ADD COLUMN move_mark TEXT;
ALTER TABLE holdfast_namespace ADD COLUMN is_closed INTEGER NOT NULL DEFAULT 0;
