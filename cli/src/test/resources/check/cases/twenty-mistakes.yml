- name: Broken in many ways
  host: app
  hosts: app
  vars:
    greeting: "hello {{inventory_hostnam}}"
    a: "{{b}}"
    b: "{{a}}"
    bad-name: 1
  handlers: []
  strategy:
    serial: 0
    order: rack
    sirial: 2
  tasks:
    - name: Typo in the module
      coppy:
        src: a
    - copy:
        source: files/x
        dest: /etc/x
    - command: systemctl restart x
      notify: restart
    - systemd:
        name: app
        state: restarted
    - wait_for:
        port: "{{port}}"
      when: prot == 80
    - debug:
        msg: "{{greeting}} {{a}} {{result.stdout}}"
    - command: id
      register: result
      retries: 3
    - debug: msg=hello
    - name: No module
    - copy: {src: nofile, content: x, dest: /x}
      when: rack == 'b'
    - command: uptime
      delegate_to: app9
      loop: 3
    - include_tasks: missing.yml
    - raw: echo
    - pause: {seconds: 1, minutes: 2}
    - assert: {that: ["size(groups['app']) > 2", "version > 3"]}
