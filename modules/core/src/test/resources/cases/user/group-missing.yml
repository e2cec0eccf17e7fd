args: {name: app, groups: [ghosts]}
reply: |
  me=0
  passwd=
  missing:ghosts=
blocked: missing group ghosts on the host (for now)
