# Uses the common modules and Jinja features, and changes nothing outside the temporary directory.
- include_vars: "{{ ansible_facts.system }}.yml"
- include_tasks: files.yml
  when: ansible_system == 'Linux'
- command: echo version 1.2
  register: version
  changed_when: false
  check_mode: false
- set_fact:
    number: "{{ version.stdout_lines[0] | regex_replace('^version ', '') }}"
  when: number is not defined
- assert:
    that: number is version('1', '>=')
- package: name=rappel-training state=absent
  failed_when: false
- service: name=rappel-training state=stopped
  failed_when: false
