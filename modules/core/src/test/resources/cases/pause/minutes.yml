args: {minutes: 2}
acts: [{kind: CHECK, subject: 2m, description: pause}]
undo: nothing
