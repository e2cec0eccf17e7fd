- hosts: pair
  gather_facts: false
  vars: {x: play}
  tasks:
    - debug: {msg: "{{ x }} in {{ playbook_dir | basename }}, {{ p03 }}, {{ lookup('file', 'where.txt') }}"}
