args:
  cmd: init
  creates: /srv/.done
earlier:
  - {kind: create, subject: /srv/.done}
none: nothing to do
reply: |
  needed
