- hosts: all
  become: true
  gather_facts: false
  tasks:
    - copy: {content: "{{ query('varnames', '.') | join('\n') }}", dest: /tmp/variables}
