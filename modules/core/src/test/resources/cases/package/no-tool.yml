args: {name: [curl]}
status: 127
reply: |
  tool=none
  me=0
err: |
  there is neither apt-get, dnf nor zypper
fails: "cannot plan the package changes: there is neither apt-get, dnf nor zypper"
