args:
  cmd: init
  creates: /srv/.done
none: nothing to do
reply: |
  creates
