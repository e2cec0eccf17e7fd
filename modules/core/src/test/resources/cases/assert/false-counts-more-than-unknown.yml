args: {that: ["a", "b"]}
judged: [{text: a}, {text: b, truth: false, seen: {word: "x", list: [1, two]}}]
blocked: '`b` is false with word = "x", list = [1, "two"] (for now)'
