args: {name: ["*"], state: latest, update_cache: true}
reply: |
  tool=apt
  me=0
  Inst linux-image-6.1.0-27-amd64 (6.1.115-1 Debian:12.8/stable [amd64])
  Inst linux-image-amd64 [6.1.112-1] (6.1.115-1 Debian:12.8/stable [amd64])
  can be had
undo: impossible
acts:
  - kind: CHANGE
    subject: packages
    description: "linux-image-6.1.0-27-amd64 6.1.115-1 (new)\nlinux-image-amd64 6.1.112-1 → 6.1.115-1"
