args: {name: tidy.timer, state: started}
reply: |
  LoadState=bad-setting
  ActiveState=inactive
  UnitFileState=disabled
  MainPID=0
  bad=tidy.timer: Timer unit lacks value setting. Refusing.|/etc/systemd/system/tidy.timer:2: Failed to parse calendar specification
blocked: >-
  systemd rejects tidy.timer: tidy.timer: Timer unit lacks value setting. Refusing.; /etc/systemd/system/tidy.timer:2:
  Failed to parse calendar specification (for now)
