args: {msg: only for version 3}
blocked: only for version 3 (for now)
