# Holds with ansible-core 2.18 and earlier, and jinja2_native. AnsibleSeriesIT runs it with the real one.
- hosts: localhost
  gather_facts: false
  vars:
    port: "{{ '8080' }}"
    version: "{{ 3 }}.{{ 10 }}"
    text: "{{ 8080 | string }}"
    mode: "{{ '0644' }}"
    word: "{{ 'true' }}"
  tasks:
    - assert:
        that:
          - port == 8080
          - version == 3.1
          - text == '8080'
          - mode == '0644'
          - word == 'true'
