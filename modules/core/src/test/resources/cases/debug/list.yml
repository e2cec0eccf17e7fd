args: {msg: [a, 2]}
none: nothing to do
message: "[a, 2] at 0"
