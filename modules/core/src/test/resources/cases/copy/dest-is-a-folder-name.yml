args:
  content: a
  dest: /srv/
refused: "`dest` must be a file path, not a directory, and must not end with `/`"
