args:
  cmd: clean
  removes: old
  chdir: /srv
reply: |
  needed
acts:
  - kind: REMOVE
    subject: '/srv/old'
    description: 'runs clean'
undo: impossible
