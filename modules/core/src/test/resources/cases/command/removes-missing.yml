args:
  cmd: clean
  removes: /srv/old*
none: nothing to do
reply: |
  removes
