- hosts: app
  defaults: {}
  tasks:
    - command: /opt/app/install.sh --all creates=/opt/app/done chdir=/opt/app
    - command: dd if=/dev/zero of=/tmp/x 'creates=y'
    - command: echo a executable=/bin/bash
