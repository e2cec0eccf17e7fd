args:
  cmd: touch ~/x
refused: 'only a shell can interpret `~/`, and no shell runs `cmd`: use `shell:` instead of `command:`, or put it in single quotes to pass it literally'
