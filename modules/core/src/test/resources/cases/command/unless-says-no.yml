args:
  cmd: x
  unless: grep -q y /z
none: nothing to do
reply: |
  unless
