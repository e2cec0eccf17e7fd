- hosts: all
  become: true
  tasks:
    - copy: {content: "{{ ansible_facts | to_json }}", dest: /tmp/facts.json, mode: "0644"}
