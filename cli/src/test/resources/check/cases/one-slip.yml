- hosts: app
  tasks:
    - command: id
      when: not (port == 80)
    - debug: {msg: "{{versoin}}"}
