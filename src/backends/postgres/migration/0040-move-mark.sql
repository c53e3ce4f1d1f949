-- The part that a namespace has in `holdfast move`.
ALTER TABLE holdfast.namespace ADD COLUMN move_mark text, ADD COLUMN is_closed boolean NOT NULL DEFAULT false;
