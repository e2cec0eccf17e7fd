args: {}
reply: |
  hostname=h1
  cpus=many
  clock=
  memory=x
none: nothing to do
result: hostname = h1
