args: {name: app, state: absent}
reply: |
  me=0
  passwd=app:x:1500:1500::/srv/app:/bin/sh
  group=app
  home=there
undo: steps
acts:
  - {kind: REMOVE, subject: user app, description: uid 1500}
