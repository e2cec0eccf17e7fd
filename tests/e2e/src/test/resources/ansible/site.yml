- hosts: all
  become: true
  roles: [jinja, files, service, transfer, system]
