- hosts: app
  defaults: {}
  tasks:
    - systemd: {name: app, state: reloaded}
    - assemble: {src: a.d, dest: /opt}
    - command: id
      changed_when: false
    - debug: {msg: "{{groups['db'][0]}} {{1 + 2}} {{rack | default('a')}}"}
      when: rack is defined
