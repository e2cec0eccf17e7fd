args:
  cmd: login --password hunter2 | cat
secret: [cmd]
acts:
  - kind: CHANGE
    subject: 'a command'
    description: 'runs a command containing a secret, visible in the host''s process list while it runs'
undo: impossible
