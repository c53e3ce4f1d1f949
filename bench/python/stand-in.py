"""Stands in for an embedding model whose device takes 22 ms per batch."""

import array
import random
import time


def load():
    return array.array("f", (random.random() for _ in range(1024)))


def predict(vector, inputs):
    time.sleep(0.022)
    return [vector] * len(inputs)
