args: {name: app, state: absent, remove: true}
reply: |
  me=0
  passwd=app:x:1500:1500::/srv/app:/bin/sh
  group=app
  home=there
undo: impossible
acts:
  - {kind: REMOVE, subject: user app, description: "uid 1500, with /srv/app"}
