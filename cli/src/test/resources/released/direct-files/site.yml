- hosts: one
  tasks:
    - {command: {cmd: echo x}, register: r}
    - template: {src: app.mustache, dest: "{{out}}"}
