args: {msg: "it's \"over\""}
blocked: "it's \"over\" (for now)"
