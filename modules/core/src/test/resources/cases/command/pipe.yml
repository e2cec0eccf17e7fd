args:
  cmd: pg_dump shop > /srv/shop.sql
refused: 'only a shell can interpret `|`, `>` or `&&`, and no shell runs `cmd`: use `shell:` instead of `command:`, or put it in single quotes to pass it literally'
