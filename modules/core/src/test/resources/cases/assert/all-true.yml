args: {that: ["port > 1024"], success_msg: fine}
judged: [{text: "port > 1024", truth: true}]
none: nothing to do
result: msg = fine
