args: {msg: "one\ntwo"}
blocked: "one\ntwo (for now)"
