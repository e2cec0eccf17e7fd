args: {that: ["a", "said.rc == 0"]}
judged: [{text: a, truth: true}, {text: said.rc == 0}]
acts:
  - {kind: CHECK, subject: said.rc == 0, description: known later}
undo: nothing
