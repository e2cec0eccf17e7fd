args:
  cmd: touch ~/x
refused: 'shell syntax such as `~/` is not interpreted in `cmd`: use `shell:` instead of `command:`, or single-quote the text to pass it literally'
