args: {msg: {a: 1, b: two}}
none: nothing to do
message: a = 1, b = two at 0
