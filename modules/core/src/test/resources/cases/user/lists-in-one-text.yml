args: {name: app, groups: ["adm, docker"], append: true}
reply: |
  me=0
  passwd=app:x:1500:1500::/srv/app:/bin/sh
  group=app
  home=there
  in:adm=
undo: steps
acts:
  - {kind: CHANGE, subject: user app, description: "groups adm → adm,docker"}
