- hosts: app
  tasks:
    - command: uptime
      notify: [Restart ap, Early]
      listen: app
    - meta: flush_handlers
      loop: [1]
    - debug: {msg: "{{early.stdout}} {{late.stdout}}"}
    - command: id
      register: identity
      notify: Late
  handlers:
    - name: Restart app
      systemd: {name: "{{unit}}", state: restarted}
      when: prot == 80
    - name: Early
      command: "echo {{identity.stdout}}"
      register: early
    - name: Late
      command: "echo {{identity.stdout}}"
      register: late
      notify: Early
    - name: Late
      meta: flush_handlers
