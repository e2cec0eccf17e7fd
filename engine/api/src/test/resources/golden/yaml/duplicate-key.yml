- name: a
  hosts: all
  name: b
