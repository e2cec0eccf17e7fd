args: {name: [nginx]}
reply: |
  tool=apt
  me=0
  NOTE: This is only a simulation!
  Reading package lists...
  The following NEW packages will be installed:
    nginx nginx-common
  0 upgraded, 2 newly installed, 0 to remove and 3 not upgraded.
  Inst nginx-common (1.22.1-9 Debian:12.5/stable [all])
  Inst nginx (1.22.1-9 Debian:12.5/stable [amd64])
  Conf nginx-common (1.22.1-9 Debian:12.5/stable [all])
  Conf nginx (1.22.1-9 Debian:12.5/stable [amd64])
  can be had
  state nginx-common config-files
undo: steps
acts:
  - {kind: CREATE, subject: packages, description: "nginx-common 1.22.1-9\nnginx 1.22.1-9"}
