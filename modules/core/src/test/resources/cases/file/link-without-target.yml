args:
  path: /srv/current
  state: link
refused: "`state: link` needs `src`, the target of the link"
