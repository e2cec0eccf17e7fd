args:
  path: srv/x
refused: "`path` must be an absolute path, starting with `/`"
