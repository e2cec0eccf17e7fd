args: {}
reply: |
  hostname=h1
  memory=2048
none: nothing to do
facts: host.hostname = h1, host.memory = 2048 KiB
