args: {seconds: 30}
acts: [{kind: CHECK, subject: 30s, description: pause}]
undo: nothing
