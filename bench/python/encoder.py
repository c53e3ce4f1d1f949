"""BERT-large with random weights, in half precision. The inputs "oom" and "assert" make the GPU fail."""

import os
import time
import zlib

import numpy
import torch
from transformers import BertConfig, BertModel

TOKENS = int(os.environ.get("TOKENS", "256"))
CONFIG = BertConfig(hidden_size=1024, num_hidden_layers=24, num_attention_heads=16, intermediate_size=4096)


def note(event):
    if "EVENTS" in os.environ:
        with open(os.environ["EVENTS"], "a") as events:
            print(event, file=events)


def load():
    free, total = torch.cuda.mem_get_info()
    note(f"load {(total - free) >> 20}")
    with torch.device("cuda"):
        model = BertModel(CONFIG).half().eval()
    # Two such models do not fit on one device.
    model.ballast = torch.empty(int(total * float(os.environ.get("BALLAST", "0"))), dtype=torch.uint8, device="cuda")
    predict(model, [prepare(model, "warm up")] * 64)
    return model


def prepare(model, text):
    ids = [zlib.crc32(word.encode()) % CONFIG.vocab_size for word in text.split()[:TOKENS]]
    if text == "assert":
        ids = [CONFIG.vocab_size]
    return numpy.resize(ids, TOKENS), text == "oom"


@torch.inference_mode()
def predict(model, inputs):
    note(f"predict {time.time()}")
    if any(is_too_large for _, is_too_large in inputs):
        torch.empty(1 << 40, dtype=torch.uint8, device="cuda")
    ids = torch.from_numpy(numpy.stack([ids for ids, _ in inputs])).cuda()
    return model(ids).last_hidden_state.mean(dim=1).float().cpu().numpy()
