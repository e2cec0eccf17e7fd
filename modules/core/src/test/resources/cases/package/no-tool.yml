args: {name: [curl]}
status: 127
reply: |
  tool=none
  me=0
err: |
  no supported package manager found (apt-get, dnf, zypper)
fails: "cannot plan the package changes: no supported package manager found (apt-get, dnf, zypper)"
