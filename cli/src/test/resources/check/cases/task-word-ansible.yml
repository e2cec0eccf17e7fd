- hosts: app
  defaults: {}
  tasks:
    - command: uptime
      ignore_errors: true
      with_items: [a]
    - block: []
