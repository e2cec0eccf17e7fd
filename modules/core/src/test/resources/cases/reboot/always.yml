args: {}
reply: |
  boot=0a1b-2c3d/11
  me=0
  system=running
  units
  WantedBy=multi-user.target
  Id=ssh.service
  ActiveState=active
  SubState=running
  UnitFileState=enabled

  Id=dbus.service
  TriggeredBy=dbus.socket
  ActiveState=active
  SubState=running
  UnitFileState=static
undo: steps
acts:
  - {kind: INTERRUPT, subject: host, description: reboot}
