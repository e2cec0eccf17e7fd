args: {name: exporter, home: /, create_home: false, system: true}
reply: |
  me=0
  passwd=
  group=
  home=there
undo: steps
acts:
  - kind: CREATE
    subject: user exporter
    description: "new\nhome /"
