args:
  cmd: init --now
  creates: /srv/.done
reply: |
  needed
acts:
  - kind: CREATE
    subject: '/srv/.done'
    description: 'runs init --now'
undo: impossible
