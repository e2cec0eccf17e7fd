- name: Words are patterns
  hosts: spare | last
  user: "{{ lookup('env', 'USER') | default('nobody', true) }}"
  order: shuffle
  gather_facts: false
  tasks:
    - debug: {msg: selected by words}

- name: Colons in a list of patterns
  hosts: ["pair:!h1", absent]
  gather_facts: false
  tasks:
    - debug: {msg: selected by a list}
    - {group_by: {key: sized}, changed_when: false}

- name: Roles that are named late
  hosts: sized
  tasks:
    - include_role: {name: "engine/{{ size }}"}
    - set_fact: {chosen: large}
    - include_role: {name: "engine/{{ chosen }}"}
    - include_role: {name: engine/large, tasks_from: "{{ ansible_system }}"}

- name: Errors on a branch that is not taken
  hosts: h1
  gather_facts: false
  tasks:
    - {command: echo no, register: wanted}
    - {debug: {msg: never}, loop: "{{ groups['gateways'] }}", when: wanted.stdout == 'yes'}
    - {command: "true", delegate_to: nowhere.invalid, when: wanted.stdout == 'yes'}
    - {reboot: {reboot_command: "{{ own_command | default(omit) }}"}, when: wanted.stdout == 'yes'}

- name: Omitted arguments, jobs and built conditions
  hosts: h1
  gather_facts: false
  vars: {condition: greeting | length > 3}
  tasks:
    - find: {paths: "{{ playbook_dir }}/vars", patterns: data.json, contains: "{{ item.text | default(omit) }}"}
      loop: [{}]
      register: found
    - debug: {msg: "found {{ found.results[0].matched }}"}
    - {ping: {}, async: 30, poll: 1, timeout: 60}
    - {debug: {msg: the text holds}, when: "{{ condition }}"}

- name: Results of includes
  hosts: h1
  gather_facts: false
  tasks:
    - {include_vars: {file: host_1.yml, name: inner}, register: r}
    - debug: {msg: "{{ r is failed }} {{ r is changed }} {{ r.ansible_facts.inner == inner }} {{ r.ansible_included_var_files | map('basename') | join }}"}
    - {include_vars: missing.yml, register: r, ignore_errors: true}
    - debug: {msg: "failed: {{ r is failed }}"}
    - {include_vars: missing.yml, register: r, failed_when: false}
    - debug: {msg: "failed: {{ r is failed }}"}
    - {include_vars: "{{ item }}", loop: [host_1.yml, Linux.yml], when: item != 'Linux.yml', register: r}
    - debug: {msg: "{{ r.results[0].item }} {{ r.results | map(attribute='skipped', default=false) | join(' ') }}"}
    - {include_tasks: tasks/empty.yml, register: r, when: false}
    - debug: {msg: "skipped: {{ r is skipped }}"}
    - {include_role: {name: engine/small}, register: r}
    - debug: {msg: "{{ r is skipped }} {{ r is changed }}"}

- {import_playbook: acme.tools.imported, check_mode: true, become: true}
