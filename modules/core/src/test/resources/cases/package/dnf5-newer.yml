args: {name: [bash], state: latest}
reply: |
  tool=dnf
  me=0
  Updating and loading repositories:
  Repositories loaded.
  Package               Arch   Version        Repository      Size
  Upgrading:
   bash                 x86_64 0:5.2.32-1.fc41 updates     8.2 MiB
     replacing bash     x86_64 0:5.2.26-4.fc41 anaconda    8.1 MiB

  Transaction Summary:
   Upgrading:         1 package
   Replacing:         1 package

  Operation aborted by the user.
  can be had
  rpm bash 5.2.26-4.fc41
undo: impossible
acts:
  - {kind: CHANGE, subject: packages, description: bash 5.2.26-4.fc41 → 5.2.32-1.fc41}
