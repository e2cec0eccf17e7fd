args:
  cmd: init
  creates: /srv/.done
earlier:
  - {kind: remove, subject: /srv}
reply: |
  creates
acts:
  - kind: CREATE
    subject: '/srv/.done'
    description: 'runs init'
undo: impossible
