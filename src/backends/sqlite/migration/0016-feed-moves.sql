-- 1: the changes of state that end no job are written to this stream too.
ALTER TABLE holdfast_stream ADD COLUMN has_moves INTEGER;
