import os


def write(path, text):
    """Returns whether the file has changed."""
    if os.path.exists(path) and open(path).read() == text:
        return False
    with open(path, "w") as file:
        file.write(text)
    return True
