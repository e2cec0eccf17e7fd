args:
  cmd: /usr/bin/appctl reload "all of them"
acts:
  - kind: CHANGE
    subject: '/usr/bin/appctl'
    description: 'runs /usr/bin/appctl reload ''all of them'''
undo: impossible
