args: {name: [openssl], state: latest}
reply: |
  tool=dnf
  me=0
  Dependencies resolved.
  ================================================================================
   Package            Architecture   Version                 Repository      Size
  ================================================================================
  Upgrading:
   openssl            x86_64         1:3.0.7-27.el9          baseos         1.2 M
   openssl-libs       x86_64         1:3.0.7-27.el9          baseos         2.1 M
  Removing dependent packages:
   old-plugin         noarch         0:1.0-1.el9             @appstream      12 k

  Transaction Summary
  ================================================================================
  Upgrade  2 Packages
  Remove   1 Package

  Operation aborted.
  can be had
  rpm openssl 1:3.0.7-25.el9
  rpm openssl-libs 1:3.0.7-25.el9
  rpm old-plugin 1.0-1.el9
  openssl | 1:3.0.7-25.el9
  openssl | 1:3.0.7-27.el9
  openssl-libs | 1:3.0.7-25.el9
  old-plugin | 0:1.0-1.el9
undo: steps
acts:
  - kind: CHANGE
    subject: packages
    description: "openssl 1:3.0.7-25.el9 → 1:3.0.7-27.el9\nopenssl-libs 1:3.0.7-25.el9 → 1:3.0.7-27.el9\nold-plugin 1.0-1.el9 → removed"
