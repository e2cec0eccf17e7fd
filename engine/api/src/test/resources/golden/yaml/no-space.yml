- hosts:all
  name: x
