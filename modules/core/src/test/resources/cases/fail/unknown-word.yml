args: {message: no}
refused: "unknown key `message`"
