args:
  cmd: x
  ok: [256]
refused: '`ok` must list exit statuses from 0 to 255'
