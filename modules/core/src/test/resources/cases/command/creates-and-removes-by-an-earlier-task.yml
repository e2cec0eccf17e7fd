args:
  cmd: init
  creates: /srv/.done
  removes: /srv/.todo
earlier:
  - {kind: create, subject: /srv/.todo}
  - {kind: create, subject: /srv/.done}
none: nothing to do
reply: |
  needed
