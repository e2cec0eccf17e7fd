args: {that: ["a", "b"], fail_msg: no good}
judged: [{text: a, truth: false}, {text: b, truth: false}]
blocked: 'no good; `a` is false (for now)'
