"""The Python half of the batcher for BullMQ. Bytes travel without JSON, and a thread reads the next batch ahead."""

import importlib
import queue
import struct
import sys
import threading

stand_in = importlib.import_module("stand-in")
batches = queue.SimpleQueue()


def read_number():
    return struct.unpack("<I", sys.stdin.buffer.read(4))[0]


def read():
    while sys.stdin.buffer.peek(1):
        batches.put([sys.stdin.buffer.read(read_number()) for _ in range(read_number())])
    batches.put(None)


model = stand_in.load()
threading.Thread(target=read).start()
for inputs in iter(batches.get, None):
    sys.stdout.buffer.write(b"".join(stand_in.predict(model, inputs)))
    sys.stdout.buffer.flush()
