args: {that: ["a", "b"]}
judged: [{text: a, truth: true}, {text: b, truth: true}]
none: nothing to do
result: msg = all conditions are true
