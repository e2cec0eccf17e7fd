args: {}
refused: "`that` is missing"
