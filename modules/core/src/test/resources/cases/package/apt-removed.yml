args: {name: [rpcbind], state: absent}
reply: |
  tool=apt
  me=0
  Remv nfs-common [1:2.6.2-4]
  Remv rpcbind [1.2.6-6+b1]
  can be had
  nfs-common | 1:2.6.2-4 | http://deb.debian.org/debian bookworm/main amd64 Packages
     rpcbind | 1.2.6-6+b1 | http://deb.debian.org/debian bookworm/main amd64 Packages
undo: steps
acts:
  - {kind: REMOVE, subject: packages, description: "nfs-common 1:2.6.2-4\nrpcbind 1.2.6-6+b1"}
