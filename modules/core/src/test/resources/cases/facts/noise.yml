args: {}
reply: |
  Welcome!
  hostname=h1
  what=ever
none: nothing to do
result: hostname = h1
