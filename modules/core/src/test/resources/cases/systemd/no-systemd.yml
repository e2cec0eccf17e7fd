args: {name: app}
status: 1
err: |
  System has not been booted with systemd
fails: "cannot read the state of app.service from systemd: the script exited with status 1"
