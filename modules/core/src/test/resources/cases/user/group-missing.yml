args: {name: app, groups: [ghosts]}
reply: |
  me=0
  passwd=
  missing:ghosts=
blocked: there is no group ghosts on the host (for now)
