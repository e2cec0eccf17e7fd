args: {}
status: 127
err: |
  sh: not found
fails: "cannot read the host's facts: the script exited with status 127"
