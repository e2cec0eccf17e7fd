args:
  cmd: pg_dump shop > /srv/shop.sql
refused: 'shell syntax such as `|`, `>` or `&&` is not interpreted in `cmd`: use `shell:` instead of `command:`, or single-quote the text to pass it literally'
