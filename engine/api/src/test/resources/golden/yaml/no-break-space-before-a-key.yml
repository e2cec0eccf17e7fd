all:
  vars:
    ansible_user: ops
    port: 3
