args:
  cmd: x
  creates: /y
  read_only: true
refused: '`read_only` cannot be combined with `creates`, `removes` or `unless`: a read-only command always runs'
