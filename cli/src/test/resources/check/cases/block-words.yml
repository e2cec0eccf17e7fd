- hosts: app
  tasks:
    - block:
        - command: id
      become_user: postgres
      loop: [1]
      tag: db
    - block: []
