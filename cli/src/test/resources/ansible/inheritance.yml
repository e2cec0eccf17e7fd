- name: What imports and includes see and pass on
  hosts: h2
  gather_facts: false
  tasks:
    - import_tasks: "tasks/choice_{{ number | default(1) }}.yml"
    - {debug: {msg: kept}, register: once}
    - {include_tasks: tasks/once.yml, when: false}
    - debug: {msg: "after a skipped include: {{ once.msg }}"}
    - {import_tasks: tasks/once.yml, when: false}
    - debug: {msg: "after a skipped import: {{ once is skipped }}"}
    - {import_tasks: tasks/fail.yml, ignore_errors: true}
    - include_tasks: {file: tasks/fail.yml, apply: {ignore_errors: true}}
    - ignore_errors: true
      block:
        - include_tasks: tasks/fail.yml
    - {include_vars: Linux.yml, when: false}
    - debug: {msg: "kernel {{ kernel | default('-') }}"}
    - include_tasks: tasks/item.yml
      loop: [1, 2]
      loop_control: {loop_var: n}
      vars: {item: "{{ n * 2 }}"}
    - {set_fact: {cached: 1, cacheable: true}}
    - debug: {msg: "cached {{ cached }} {{ cacheable | default('-') }}"}
    - {command: "echo {{ item }}", loop: [a, b, c], register: r, when: "r.stdout | default('') != 'a'", changed_when: false}
    - {debug: {msg: "again {{ item.item }} {{ item is skipped }}"}, loop: "{{ r.results }}", register: r}
    - debug: {msg: "results {{ r.results | map(attribute='item.item') | list }}"}
    - set_fact: {left: [1, 2]}
    - {set_fact: {left: "{{ left[1:] }}"}, loop: "{{ left }}", register: r}
    - debug: {msg: "left {{ left }} {{ r.results | map(attribute='item') | list }}"}
- name: The handlers of imported and included roles
  hosts: pair
  gather_facts: false
  tasks:
    - import_role: {name: early}
      vars: {tint: imported}
      when: number == 1
    - {debug: {msg: both}, changed_when: true, notify: paint}
    - meta: flush_handlers
    - include_role: {name: early}
      vars: {tint: "{{ item }}"}
      loop: [first, second]
    - {import_tasks: tasks/changing.yml, notify: by import}
    - {debug: {msg: list}, changed_when: true, notify: "{{ ['includes'] }}"}
  handlers:
    - {name: by import, debug: {msg: notified by an import}}
    - {name: includes, include_tasks: tasks/changing.yml, when: number == 2}
- name: Delegated facts
  hosts: h1
  gather_facts: false
  tasks:
    - {setup: {gather_subset: min}, delegate_to: h3, delegate_facts: true}
    - debug: {msg: "facts {{ ansible_system | default('-') }} {{ hostvars.h3.ansible_system }} {{ hostvars.h3.ansible_facts.system }}"}
    - delegate_to: h3
      delegate_facts: true
      block:
        - {debug: {msg: registered}, register: mine}
    - debug: {msg: "{{ mine.msg }} {{ hostvars.h3.mine | default('-') }}"}
