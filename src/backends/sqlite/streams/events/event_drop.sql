DELETE FROM holdfast_event WHERE seq >= ((:part << 40) | :first) AND seq < ((:part << 40) | :until)
