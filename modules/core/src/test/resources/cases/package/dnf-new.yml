args: {name: [openssh-server]}
reply: |
  tool=dnf
  me=0
  Last metadata expiration check: 0:12:01 ago on Mon 04 Mar 2024 10:00:00 AM UTC.
  Dependencies resolved.
  ================================================================================
   Package              Arch        Version                     Repository   Size
  ================================================================================
  Installing:
   openssh-server       x86_64      8.0p1-6.el8_4.2             baseos      484 k
  Installing dependencies:
   openssh-with-a-long-name-of-its-own
                        x86_64      8.0p1-6.el8_4.2             baseos      521 k

  Transaction Summary
  ================================================================================
  Install  2 Packages

  Total download size: 1.0 M
  Installed size: 2.5 M
  Operation aborted.
  can be had
  package openssh-server is not installed
undo: steps
acts:
  - kind: CREATE
    subject: packages
    description: "openssh-server 8.0p1-6.el8_4.2\nopenssh-with-a-long-name-of-its-own 8.0p1-6.el8_4.2"
