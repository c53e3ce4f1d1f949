"""Calls a model in a loop, without a queue, and prints the jobs per second.

The side `bare` prepares one input, once. The side `prefetch` prepares every input, in a thread that is one batch ahead.
"""

import importlib
import itertools
import sys
import time
from concurrent.futures import ThreadPoolExecutor

side, name, size, warmup, jobs, text = *sys.argv[1:3], *map(int, sys.argv[3:6]), sys.argv[6]
module = importlib.import_module(name)
model = module.load()


def prepare(count):
    return [module.prepare(model, text) if hasattr(module, "prepare") else text for _ in range(count)]


def prefetch():
    thread = ThreadPoolExecutor(1)
    ahead = thread.submit(prepare, size)
    while True:
        inputs, ahead = ahead.result(), thread.submit(prepare, size)
        yield inputs


batches = prefetch() if side == "prefetch" else itertools.repeat(prepare(1) * size)
for _ in range(warmup // size):
    module.predict(model, next(batches))
started_at = time.monotonic()
for _ in range(jobs // size):
    module.predict(model, next(batches))
print(jobs / (time.monotonic() - started_at))
