args: {msg: 3.10}
blocked: 3.10 (for now)
