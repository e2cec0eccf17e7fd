args:
  cmd: echo "a
refused: '`cmd` has an unclosed " quote'
