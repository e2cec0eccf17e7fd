args: {}
status: 127
err: |
  sh: 16: systemctl: not found
reply: |
  boot=0a1b-2c3d/11
  me=0
  system=
  units
fails: "cannot read the host's boot state: sh: 16: systemctl: not found"
