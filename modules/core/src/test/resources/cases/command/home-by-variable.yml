args:
  cmd: mkdir -p "$HOME/x"
refused: 'shell syntax such as `$NAME` is not interpreted in `cmd`: use `shell:` instead of `command:`, or single-quote the text to pass it literally'
