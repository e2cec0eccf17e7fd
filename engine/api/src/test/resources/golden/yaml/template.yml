- hosts: {{ group }}
  name: x
