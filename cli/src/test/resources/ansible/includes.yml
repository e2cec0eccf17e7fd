- hosts: pair
  gather_facts: false
  tasks:
    - set_fact: {open: true}
    - import_tasks: tasks/close.yml
      when: open
    - set_fact: {open: true}
    - include_tasks: tasks/close.yml
      when: open
    - set_fact: {open: true}
    - when: open
      block:
        - include_tasks: tasks/close.yml
    - set_fact: {open: true}
    - include_tasks: tasks/close.yml
      when: open
      loop: [1, 2]
    - include_tasks: tasks/nested_loop.yml
      loop: [a, b, c]
      loop_control: {loop_var: outer, index_var: position, extended: true}
      when: outer != 'c' or number == 2
    - include_tasks: "tasks/choice_{{ number }}.yml"
    - command: expr 3 - {{ number }}
      register: other
    - include_tasks: "tasks/choice_{{ other.stdout }}.yml"
    - include_tasks: tasks/item.yml
      loop: "{{ range(other.stdout | int) | list }}"
    - include_tasks: "{{ item }}"
      with_first_found:
        - "tasks/choice_{{ number + 1 }}.yml"
        - tasks/choice_1.yml
    - include_tasks: "{{ item }}"
      with_first_found:
        - {files: [missing.yml], skip: true}
    - include_tasks: missing.yml
      when: false
    - include_tasks: tasks/item.yml
      loop: "{{ undefined_list }}"
      when: undefined_list is defined
    - include_tasks: {file: tasks/item.yml, apply: {when: number == 1}}
      vars: {item: applied}
    - include_tasks: tasks/empty.yml
    - import_tasks: tasks/empty.yml
    - include_tasks: tasks/item.yml
      vars: {item: once}
      run_once: true
    - include_tasks: tasks/item.yml
      loop: [once in a loop]
      run_once: true
    - include_role: {name: again}
      run_once: true
    - include_tasks: tasks/once.yml
      when: number == 2
    - debug: {msg: "once={{ once.msg | default('-') }}"}
- hosts: h1
  gather_facts: true
  tasks:
    - include_tasks: "tasks/{{ ansible_facts.system }}.yml"
    - include_vars: "{{ ansible_system }}.yml"
    - debug: {msg: "{{ kernel }}"}
