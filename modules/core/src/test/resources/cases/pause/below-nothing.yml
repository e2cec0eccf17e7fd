args: {seconds: -1}
refused: "`seconds` must be between 0 and seven days"
