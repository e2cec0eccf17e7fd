# The training run for the AOT cache. The first play finds nothing to change.
- name: Startup training
  hosts: here,again
  vars: {words: [one, two]}
  tasks:
    - file: {path: "{{folder}}", state: directory}
    - copy: {dest: "{{folder}}/copy", content: "of {{folder}}\n"}
      register: copy
    - template: {src: template.mustache, dest: "{{folder}}/template"}
      when: size(words) > 1 && !copy.changed
    - command: {cmd: "touch {{folder}}/copy", creates: "{{folder}}/copy", disrupts: none}
    - assert: {that: ["words[0] == 'one'"]}
    - debug: {msg: "{{folder}}"}

# These changes need no backup, so they leave nothing outside the temporary directory.
# With `disrupts: none`, no guard looks for members on the build machine, where a lab may be starting.
- name: Rolling change
  hosts: here,again
  strategy: {serial: 1}
  tasks:
    - file: {path: "{{folder}}/{{inventory_hostname}}", state: directory}
    - copy: {dest: "{{folder}}/{{inventory_hostname}}/new", content: "new\n"}
    - command: {cmd: "touch {{folder}}/{{inventory_hostname}}/done", creates: "{{folder}}/{{inventory_hostname}}/done", disrupts: none}

- name: Ansible role
  hosts: here
  roles: [training]
