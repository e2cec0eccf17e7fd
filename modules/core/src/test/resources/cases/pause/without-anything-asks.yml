args: {}
acts: [{kind: ASK, subject: a person, description: answers}]
undo: nothing
