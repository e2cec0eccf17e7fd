args: {url: "http://h/", method: get}
refused: "`method` must be an uppercase HTTP method such as `GET`, not `get`"
