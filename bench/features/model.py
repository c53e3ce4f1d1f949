"""An empty model, so that only the cost of the bridge to Python counts."""


def load():
    return None


def predict(model, value):
    return value
