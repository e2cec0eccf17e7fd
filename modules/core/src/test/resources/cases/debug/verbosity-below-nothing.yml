args: {msg: x, verbosity: -1}
refused: "`verbosity` is a number of `-v` flags and must be 0 or more"
