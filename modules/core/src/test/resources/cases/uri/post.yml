args: {url: "http://h/drain", method: POST}
acts: [{kind: CHANGE, subject: "http://h/drain", description: POST}]
undo: impossible
