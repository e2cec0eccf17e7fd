args: {minutes: 20000}
refused: "`minutes` must be between 0 and seven days"
