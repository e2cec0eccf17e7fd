- hosts: h1
  gather_facts: false
  tasks:
    - {command: "true", register: imported}
    - debug: {msg: "a collection's playbook, skipped: {{ imported is skipped }}"}
