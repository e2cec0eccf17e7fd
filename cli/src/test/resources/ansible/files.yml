- hosts: h1
  gather_facts: false
  vars_files: ["vars/host_{{ number }}.yml", vars/empty.yml]
  roles: [search]
  tasks:
    - debug: {msg: "{{ of_host }}"}
    - include_tasks: tasks/deep/start.yml
    - import_tasks: tasks/deep/start.yml
    - include_vars: {dir: vars/tree}
    - debug: {msg: "{{ last }} {{ first }} {{ late }}"}
      vars: {suffix: lazily}
    - include_vars: {file: tree/b.yml, name: boxed}
    - debug: {msg: "boxed {{ boxed }}"}
    - include_vars: "{{ item }}"
      loop: [tree/b.yml, tree/0.yml]
    - debug: {msg: "{{ last }}"}
    - include_vars: file=empty.yml name=nothing
    - debug: {msg: "nothing {{ nothing }}"}
    - include_vars: "{{ item }}"
      with_first_found: [missing.yml, tree/b.yml]
    - debug: {msg: "{{ last }}"}
