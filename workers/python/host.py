"""Serves a user's model for python-process.ts. It needs only the standard library.

The main thread runs load() and predict(). Other threads read requests, run prepare() and write replies, so the main
thread never waits for a pipe. frames.ts describes the messages.
"""

import array
import ctypes
import importlib
import inspect
import json
import logging
import math
import os
import queue
import struct
import sys
import threading
import time
import traceback
from concurrent.futures import ThreadPoolExecutor

PATH, MODE, MARK = sys.argv[1:]
del sys.argv[1:]
PID = os.getpid()
EXACT_MAX = 2**53 - 1
ARRAY_CODES = {"f4": "f", "f8": "d", "i1": "b", "i2": "h", "i4": "i", "i8": "q", "u2": "H", "u4": "I", "u8": "Q"}
ARRAY_KINDS = {**dict.fromkeys("fd", "f"), **dict.fromkeys("bhilq", "i"), **dict.fromkeys("BHILQ", "u")}
# Each bad input costs two calls for each halving of its batch.
BAD_INPUTS_MAX = 3

# The main thread writes to `stages` itself, so that a crash cannot hide which batch was running.
requests, replies, stages = os.fdopen(3, "rb"), os.fdopen(4, "wb"), os.fdopen(5, "wb")
for pipe in (requests, replies, stages):
    os.set_inheritable(pipe.fileno(), False)
writer, preparers, line = ThreadPoolExecutor(1), ThreadPoolExecutor(), queue.SimpleQueue()
waiting, aborted, current = {}, set(), threading.local()


class UnsupportedValueError(TypeError):
    permanent = True


def attach(kind, data, body):
    """Copies the data at once, because a model may reuse its buffers."""
    start = len(body)
    body += data
    return {MARK: [kind, start, len(body)]}


def encode(value, path, body):
    if value is None or isinstance(value, (str, bool)):
        return value
    if isinstance(value, int):
        return value if abs(value) <= EXACT_MAX else {MARK: ["int", json.dumps(value)]}
    if isinstance(value, float):
        return value if math.isfinite(value) else {MARK: ["float", json.dumps(value)]}
    if isinstance(value, (bytes, bytearray)):
        return attach("u1", value, body)
    if isinstance(value, dict):
        for key in value:
            if not isinstance(key, str):
                raise UnsupportedValueError(f"{path}: the key {key!r} is not a str. Convert it with str()")
        return {key: encode(item, f"{path}.{key}", body) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        if set(map(type, value)) == {float}:
            return attach("floats", struct.pack(f"{len(value)}d", *value), body)
        return [encode(item, f"{path}[{index}]", body) for index, item in enumerate(value)]
    if isinstance(value, array.array) and value.typecode in ARRAY_KINDS:
        return attach(f"{ARRAY_KINDS[value.typecode]}{value.itemsize}", value.tobytes(), body)
    numpy = sys.modules.get("numpy")
    if numpy and isinstance(value, (numpy.ndarray, numpy.generic)) and value.dtype.char in "?bhilqBHILQefdUSOT":
        # A subclass, such as a masked array, holds more than its buffer shows.
        if value.ndim == 0 or value.dtype.kind not in "fiu" or type(value) not in (numpy.ndarray, numpy.memmap):
            return encode(value.tolist(), path, body)
        if value.ndim > 1:
            return encode(list(value), path, body)
        kind = "f4" if value.dtype.char == "e" else f"{value.dtype.kind}{value.itemsize}"
        return attach(kind, value.astype(kind, copy=False).tobytes(), body)
    name = getattr(value, "dtype", None) if type(value).__module__ == "numpy" else type(value).__name__
    fix = "Use JSON types, bytes or NumPy arrays, such as tensor.cpu().numpy()"
    raise UnsupportedValueError(f"{path}: Node cannot receive the type {name}. {fix}")


def decode(head, body):
    def revive(item):
        if MARK not in item:
            return item
        kind, *place = item[MARK]
        if kind in ("int", "float"):
            return (int if kind == "int" else float)(place[0])
        data = body[slice(*place)]
        return data if kind == "u1" else array.array(ARRAY_CODES[kind], data)

    return json.loads(head, object_hook=revive)


def write(pipe, message, body=b""):
    head = json.dumps(message).encode()
    pipe.write(struct.pack("<II", len(head), len(body)) + head + body)
    pipe.flush()


def send(message, body=b""):
    writer.submit(or_exit, write, replies, message, body)


def describe(error):
    return {
        "name": type(error).__name__,
        "message": str(error) or type(error).__name__,
        "stack": "".join(traceback.format_exception(error))[-6000:],
        "permanent": getattr(error, "permanent", False) is True,
    }


def device_works():
    """After some CUDA errors, such as a device-side assert, every later call of the process fails too."""
    torch = sys.modules.get("torch")
    try:
        if torch and torch.cuda.is_initialized():
            torch.cuda.synchronize()
            return True
    except Exception:
        return False
    try:
        driver = ctypes.CDLL("libcuda.so.1", os.RTLD_NOLOAD)
    except OSError:
        return True
    return driver.cuCtxSynchronize() in (0, 3, 201)  # success, not initialized, no context


class JobLog(logging.Handler):
    def emit(self, record):
        job = getattr(current, "job", None) if os.getpid() == PID else None
        try:
            if job:
                send({**job, "log": [record.levelno, self.format(record)]})
            elif logging.root.handlers == [self]:
                logging.lastResort.handle(record)
        except Exception:
            self.handleError(record)


def prepare(run, index, value):
    current.job = {"run": run, "index": index}
    try:
        return user.prepare(model, value), None
    except Exception as error:
        return None, describe(error)


def read_requests():
    while lengths := requests.read(8):
        request = decode(*map(requests.read, struct.unpack("<II", lengths)))
        run, inputs = request["run"], request.get("inputs")
        if inputs is not None:
            waiting[run] = [preparers.submit(prepare, run, *each) for each in enumerate(inputs)] if PREPARES else inputs
            line.put(run)
        elif (dropped := waiting.pop(run, None)) is None:
            aborted.add(run)
        else:
            for future in dropped if PREPARES else ():
                future.cancel()
            send({"run": run, "results": []})
    line.put(None)


def call(run, inputs):
    output = user.predict(model, inputs if MODE == "batch" else inputs[0])
    if inspect.isgeneratorfunction(inspect.unwrap(user.predict)) and inspect.isgenerator(steps := output):
        try:
            while run not in aborted:
                body = bytearray()
                send({"run": run, "progress": encode(next(steps), "progress", body)}, body)
            steps.close()
            raise InterruptedError("the job was aborted")
        except StopIteration as end:
            output = end.value
    if MODE != "batch":
        return [output]
    if isinstance(output, (dict, set, str, bytes)) or not hasattr(output, "__len__"):
        raise TypeError(f"predict() must return a list, not the type {type(output).__name__}")
    return list(output)


def predict(run, group, results, body):
    """Returns the error of the call, or None. No exception may outlive it, because its traceback holds tensors."""
    current.job = {"run": run, "index": group[0][0] if len(group) == 1 else None}
    write(stages, {"run": run, "stage": "predict"})
    try:
        outputs = call(run, [value for _, value in group])
        if len(outputs) != len(group):
            raise ValueError(f"predict() returned {len(outputs)} outputs for {len(group)} inputs")
    except Exception as error:
        return describe(error)
    for (index, _), output in zip(group, outputs, strict=True):
        try:
            results.append([index, encode(output, "output", body)])
        except Exception as error:
            results.append([index, None, describe(error)])
    return None


def serve(run, inputs):
    """Halves a batch that fails, until the bad inputs are alone. Returns False if the device is broken."""
    write(stages, {"run": run, "stage": "turn"})
    items, results, body, error = [], [], bytearray(), None
    for index, each in enumerate(inputs):
        value, failure = each.result() if PREPARES else (each, None)
        if failure:
            results.append([index, None, error := failure])
        else:
            items.append((index, value))
    works = error is None or device_works()
    groups, started_at = [items] if items else [], time.monotonic()
    calls_left = 1 + 2 * BAD_INPUTS_MAX * (len(items) - 1).bit_length()
    while groups and works and calls_left > 0 and run not in aborted:
        group, calls_left = groups.pop(), calls_left - 1
        if failure := predict(run, group, results, body):
            error, works, half = failure, device_works(), len(group) // 2
            if half == 0:
                results.append([group[0][0], None, error])
            else:
                groups += [group[half:], group[:half]]
    reply = {"run": run, "results": results, "error": error if groups else None, "isBroken": not works}
    send({**reply, "predictMs": 1000 * (time.monotonic() - started_at) if items else None}, body)
    aborted.discard(run)
    current.job = None
    return works


def import_model():
    folder, name = os.path.split(os.path.splitext(PATH)[0])
    if name in sys.modules or "." in name:
        sys.exit(f"Python cannot import the file under the name '{name}'. Rename it")
    sys.path.insert(0, folder)
    module = importlib.import_module(name)  # by name, so that spawned helpers can import its functions
    for function, parameters in (("load", ""), ("predict", "model, input")):
        if not callable(getattr(module, function, None)):
            sys.exit(f"the file must define the function {function}({parameters})")
    return module


def main():
    global user, model, PREPARES
    user = import_model()
    PREPARES = hasattr(user, "prepare")
    model = user.load()
    logging.root.addHandler(JobLog())  # any earlier, and the user's basicConfig() would do nothing
    threading.Thread(target=or_exit, args=[read_requests], daemon=True).start()
    send({"run": 0})
    works = True
    for run in iter(line.get, None):
        if works and (inputs := waiting.pop(run, None)) is not None:
            works = serve(run, inputs)
            del inputs  # prepared inputs may hold much memory


def or_exit(work, *arguments):
    try:
        work(*arguments)
    except BaseException as error:
        try:
            write(stages, {"run": 0, "fatal": describe(error)})
        finally:
            os._exit(1)


or_exit(main)
