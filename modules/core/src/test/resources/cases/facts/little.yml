args: {}
reply: |
  hostname=h1
  os=
  cpus=
none: nothing to do
facts: host.hostname = h1
result: hostname = h1
