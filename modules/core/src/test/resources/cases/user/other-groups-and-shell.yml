args: {name: app, groups: [adm], shell: /bin/bash, create_home: false}
reply: |
  me=0
  passwd=app:x:1500:1500::/srv/app:/bin/sh
  group=app
  in:docker=
  in:adm=
undo: steps
acts:
  - kind: CHANGE
    subject: user app
    description: "shell /bin/sh → /bin/bash\ngroups adm,docker → adm"
