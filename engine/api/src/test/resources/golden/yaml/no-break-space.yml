all:
  vars:
    ansible_user: ops
