args:
  cmd: x
  deadline: 0s
refused: '`deadline` must be greater than 0 and at most 24h'
