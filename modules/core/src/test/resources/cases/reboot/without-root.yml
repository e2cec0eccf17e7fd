args: {}
reply: |
  boot=0a1b-2c3d/11
  me=1000
  system=running
  units
blocked: only root may reboot a host
