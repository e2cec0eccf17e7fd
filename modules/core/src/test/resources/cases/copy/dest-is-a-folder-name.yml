args:
  content: a
  dest: /srv/
refused: "`dest` must be the file itself, not its directory: it must not end with `/`"
