- hosts: app
  tasks:
    - name: Refuse
      command: {cmd: "false", removes: "{{dir}}/{{cluster}}.refuse"}
    - name: Configure
      copy: {dest: "{{dir}}/{{cluster}}.conf", content: new}
