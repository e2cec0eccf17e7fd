args: {url: "localhost:8080/x"}
refused: "`url` must start with `http://` or `https://`"
