# The training run for the AOT cache. The first play finds nothing to change.
- name: Startup training
  hosts: all
  vars: {words: [one, two]}
  tasks:
    - file: {path: "{{folder}}", state: directory}
    - copy: {dest: "{{folder}}/copy", content: "of {{folder}}\n"}
      register: copy
    - template: {src: template.mustache, dest: "{{folder}}/template"}
      when: size(words) > 1 && !copy.changed
    - command: {cmd: "touch {{folder}}/copy", creates: "{{folder}}/copy"}
    - assert: {that: ["words[0] == 'one'"]}
    - debug: {msg: "{{folder}}"}

# These changes need no backup, so they leave nothing outside the temporary directory.
- name: Rolling change
  hosts: all
  strategy: {serial: 1}
  tasks:
    - file: {path: "{{folder}}/{{inventory_hostname}}", state: directory}
    - copy: {dest: "{{folder}}/{{inventory_hostname}}/new", content: "new\n"}
    - command: {cmd: "touch {{folder}}/{{inventory_hostname}}/done", creates: "{{folder}}/{{inventory_hostname}}/done"}

- name: Ansible role
  hosts: here
  roles: [training]
