args: {name: app}
status: 127
reply: |
  me=0
err: |
  sh: 3: getent: not found
fails: "cannot list the host's groups: sh: 3: getent: not found"
