args: {msg: x, var: y}
refused: "`msg`, `var` cannot be given together"
