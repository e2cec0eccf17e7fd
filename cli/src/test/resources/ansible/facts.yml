- hosts: h1
  gather_subset: min
  vars: {ansible_architecture: play}
  tasks:
    - debug: {msg: "{{ ansible_system }} {{ ansible_architecture }} {{ ansible_facts.architecture != 'play' }}"}
    - setup: {filter: ansible_local, gather_subset: min}
    - debug: {msg: "after a filter: {{ ansible_system }}"}
    - {setup: {}, when: false}
    - set_fact: {ansible_system: mine}
    - debug: {msg: "{{ ansible_system }} {{ ansible_facts.system }}"}
    - {getent: {database: passwd, key: root}}
    - {getent: {database: group, key: root}}
    - debug: {msg: "root {{ getent_passwd.root[1] }} {{ ansible_facts.getent_group.root[1] }}"}
- hosts: pair
  gather_facts: false
  vars_files: ["vars/{{ ansible_facts.system | default('empty') }}.yml"]
  tasks:
    - debug: {msg: "next play {{ ansible_facts.system | default('-') }} {{ kernel | default('-') }}"}
