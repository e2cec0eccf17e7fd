args: {url: "http://eva:x@h/"}
refused: "`url` must not contain a user: use an `Authorization` entry in `headers`"
