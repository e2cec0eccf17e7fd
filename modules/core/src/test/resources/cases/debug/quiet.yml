args: {msg: deep, verbosity: 2}
none: nothing to do
message: deep at 2
