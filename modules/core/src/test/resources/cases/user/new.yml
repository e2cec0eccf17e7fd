args: {name: app, uid: 1500, groups: [adm, docker], shell: /bin/sh, password: "$6$salt$hash"}
reply: |
  me=0
  passwd=
  group=
undo: steps
acts:
  - kind: CREATE
    subject: user app
    description: "new\nuid 1500\nshell /bin/sh\ngroups adm,docker\npassword"
  - {kind: CREATE, subject: /home/app, description: "new, app:app"}
