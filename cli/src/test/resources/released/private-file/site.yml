- hosts: all
  gather_facts: false
  tasks:
    - lineinfile: {path: "{{ out }}/app.env", regexp: ^workers, line: "workers=8 {{ db_password }}"}
    - {copy: {dest: "{{ out }}/hidden", content: "hidden\n", mode: "0644"}, diff: false}
    - {shell: {cmd: "cat >{{ out }}/input", stdin: sample-input}, environment: {MODE: sample-environment}}
