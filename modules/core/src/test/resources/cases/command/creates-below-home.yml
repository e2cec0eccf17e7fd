args:
  cmd: make install
  chdir: /srv
  creates: ~/.app
reply: |
  needed
acts:
  - {kind: CREATE, subject: ~/.app, description: runs make install}
undo: impossible
