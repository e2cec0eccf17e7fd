args: {name: [nginx]}
reply: |
  tool=apt
  me=1000
  Inst nginx (1.22.1-9 Debian:12.5/stable [amd64])
  can be had
blocked: only root may change packages
