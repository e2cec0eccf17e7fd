args: {prompt: "go on?", seconds: 10}
acts: [{kind: CHECK, subject: a person, description: "answers, within 10s"}]
undo: nothing
