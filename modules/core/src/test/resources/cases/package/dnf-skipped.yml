args: {name: ["*"], state: latest}
reply: |
  tool=dnf
  me=0
  ================================================================================
   Package           Arch      Version            Repository                 Size
  ================================================================================
  Upgrading:
   rubygem-abrt      noarch    0.3.0-6.fc30       updates                    11 k
  Skipping packages with conflicts:
  (add '--best --allowerasing' to command line to force their upgrade):
   ruby-libs         x86_64    2.5.5-105.fc30     updates                   2.7 M
  Skipping packages with broken dependencies:
   rubygem-bson      x86_64    4.3.0-6.fc30       updates                    50 k

  Transaction Summary
  ================================================================================
  Upgrade  1 Package
  Skip     2 Packages

  Operation aborted.
  can be had
  rpm rubygem-abrt 0.3.0-5.fc30
undo: impossible
acts:
  - {kind: CHANGE, subject: packages, description: rubygem-abrt 0.3.0-5.fc30 → 0.3.0-6.fc30}
