args: {facts: {a: 1, b: true, c: [x, y], d: {e: f}}}
none: nothing to do
sets: a = 1, b = true, c = [x, y], d = e = f
