"""Calls a model in a loop, without a queue, and prints the jobs per second. It prepares the inputs only once."""

import importlib
import sys
import time

name, size, warmup, jobs, text = sys.argv[1], *map(int, sys.argv[2:5]), sys.argv[5]
module = importlib.import_module(name)
model = module.load()
inputs = [module.prepare(model, text) if hasattr(module, "prepare") else text] * size
for _ in range(warmup // size):
    module.predict(model, inputs)
started_at = time.monotonic()
for _ in range(jobs // size):
    module.predict(model, inputs)
print(jobs / (time.monotonic() - started_at))
