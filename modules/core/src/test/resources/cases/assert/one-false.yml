args: {that: ["a", "port > 1024"]}
judged:
  - {text: a, truth: true}
  - {text: "port > 1024", truth: false, seen: {port: 80}}
blocked: '`port > 1024` is false with port = 80 (for now)'
