args:
  argv: [login, --password, hunter2]
secret: [argv]
acts:
  - kind: CHANGE
    subject: 'a command'
    description: 'runs a command containing a secret, visible in the host''s process list while it runs'
undo: impossible
