args:
  cmd: mkdir -p "$HOME/x"
refused: 'only a shell can interpret `$NAME`, and no shell runs `cmd`: use `shell:` instead of `command:`, or put it in single quotes to pass it literally'
