args: {name: app, home: /srv/app/}
reply: |
  me=0
  passwd=
  group=
undo: steps
acts:
  - kind: CREATE
    subject: user app
    description: "new\nhome /srv/app/"
  - {kind: CREATE, subject: /srv/app, description: "new, app:app"}
