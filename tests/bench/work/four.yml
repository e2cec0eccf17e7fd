# Four small tasks that change nothing the second time, for many hosts.
- name: Nothing to change
  hosts: all
  tasks:
    - file: {path: "{{folder}}", state: directory, mode: "0750"}
    - copy: {dest: "{{folder}}/c.conf", content: "setting = value\n", mode: "0644"}
    - copy: {dest: "{{folder}}/l.conf", content: "limit 4096\n", mode: "0644"}
    - command: {cmd: "touch {{folder}}/done", creates: "{{folder}}/done"}
