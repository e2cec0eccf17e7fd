args:
  path: /etc
  state: absent
refused: "/etc cannot be removed; specify a path below it"
