args:
  path: /etc/app.conf
  block: x
  marker: a
refused: '`marker` must contain `{mark}`, and `marker_begin` must differ from `marker_end`, or the block cannot be found again'
