- hosts: h1
  gather_facts: false
  vars:
    fields: [changed, failed, skipped, rc, stdout, attempts, item, skip_reason, skipped_reason, failed_when_result]
    shape: "{{ r | dict2items | selectattr('key', 'in', fields) | items2dict | to_json(sort_keys=true) }}"
    tests: "{{ [r is changed, r is failed, r is skipped, r is success] }}"
  tasks:
    - {command: echo a, register: r}
    - &show
      debug: {msg: "{{ shape }} {{ tests }}"}
    - {command: echo a, register: r, when: false}
    - *show
    - {command: echo a, register: r, loop: []}
    - *show
    - {command: echo a, register: r, loop: [1], when: false}
    - *show
    - {command: echo a, register: r, loop: "{{ missing }}", when: missing is defined}
    - *show
    - {command: "test {{ item }} = 1", register: r, loop: [1, 2, 3, 1], when: item < 3, ignore_errors: true}
    - *show
    - debug: {msg: "{{ r.msg }}"}
    - set_fact: {each: "{{ r.results }}"}
    - include_tasks: tasks/shape.yml
      loop: "{{ each }}"
      loop_control: {loop_var: r}
    - {command: "false", register: r, failed_when: false}
    - *show
    - {command: echo a, register: r, failed_when: [r.rc == 0, r.stdout == 'a'], changed_when: false, ignore_errors: true}
    - *show
    - {command: "false", register: r, failed_when: r.rc > 1, changed_when: r is failed}
    - *show
    - {command: "true", register: r, until: r.rc == 0}
    - *show
    - {command: "true", register: r, until: r.attempts == 2, delay: 0}
    - *show
    - {command: "true", register: r, until: false, retries: 2, delay: 0, ignore_errors: true}
    - *show
    - {command: "false", register: r, retries: 1, delay: 0, ignore_errors: true}
    - *show
    - {command: "true", register: r, until: false, retries: 0}
    - *show
    - {fail: {msg: stop}, register: r, ignore_errors: true}
    - *show
    - {assert: {that: number == 2}, register: r, ignore_errors: "{{ number == 1 }}"}
    - *show
    - {set_fact: {a: 1}, register: r}
    - *show
    - when: false
      block:
        - {command: echo a, register: r}
    - *show
    - {debug: {msg: skipped}, when: false, changed_when: true, failed_when: true, register: r}
    - *show
    - command: {argv: [printf, '\173\173 number }} \173%% if %%}']}
      register: braces
    - set_fact: {copied: "{{ braces.stdout }}"}
    - debug: {msg: "{{ item }} {{ indirect }} {{ hostvars.h1.copied }} {{ lookup('vars', 'copied') }}"}
      vars: {indirect: "<{{ copied }}>"}
      with_items: "{{ braces.stdout_lines }}"
    - include_tasks: tasks/item.yml
      loop: "{{ braces.stdout_lines }}"
    - command: echo {{ copied | quote }}
      register: r
    - *show
