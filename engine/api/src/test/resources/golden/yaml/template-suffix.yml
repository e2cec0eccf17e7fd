- hosts: all
  vars:
    path: {{ base }}/bin
