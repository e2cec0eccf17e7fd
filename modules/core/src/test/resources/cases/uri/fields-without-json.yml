args: {url: "http://h/", method: POST, body: {a: 1}}
refused: "a `body` that is a list or a map needs `body_format: json`"
