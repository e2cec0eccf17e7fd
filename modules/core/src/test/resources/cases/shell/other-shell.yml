args:
  cmd: echo {a,b}
  executable: bash
refused: '`executable` must be an absolute path, starting with `/`'
