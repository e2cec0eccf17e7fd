args: {facts: {b: 1, a: 2}}
none: nothing to do
sets: b = 1, a = 2
