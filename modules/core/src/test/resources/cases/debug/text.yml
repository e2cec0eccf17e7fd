args: {msg: hello}
none: nothing to do
message: hello at 0
result: msg = hello
