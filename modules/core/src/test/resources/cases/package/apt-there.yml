args: {name: [curl, nginx]}
reply: |
  tool=apt
  me=1000

  can be had
none: nothing to do
result: changes = []
