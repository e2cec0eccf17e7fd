- hosts: localhost
  tasks:
    - {name: Build, shell: "touch {{dir}}/scratch; echo built", register: build}
    - {name: Record, copy: {dest: "{{dir}}/result", content: "{{build.stdout}}"}}
    - {name: Clean up, file: {path: "{{dir}}/scratch", state: absent}}
