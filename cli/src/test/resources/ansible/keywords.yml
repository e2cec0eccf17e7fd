- name: The end of a loop
  hosts: h1
  gather_facts: false
  tasks:
    - command: echo {{ item }}
      loop: [a, b, c, d]
      loop_control: {break_when: r.stdout == 'b', pause: 0.01, extended: true}
      register: r
    - debug: {msg: "{{ r.results | map(attribute='item') | join }} of {{ r.results[-1].ansible_loop.length }}"}
    - set_fact: {total: "{{ total | default(0) + n }}"}
      loop: [1, 2, 3, 4, 5]
      loop_control: {loop_var: n, break_when: [total > 2, n is odd]}
      when: n != 2
    - debug: {msg: "total {{ total }}"}
    - debug: {msg: "item {{ item }}"}
      loop: [1, 2]
      loop_control: {break_when: false}

- name: Conditions on a result
  hosts: h1
  gather_facts: false
  tasks:
    - {command: "true", changed_when: missing, ignore_errors: true, register: r}
    - debug: {msg: "{{ r is failed }} {{ r.rc }} {{ 'missing' in r.changed_when_result }}"}
    - {assert: {that: true}, failed_when: missing, ignore_errors: true, register: r}
    - debug: {msg: "{{ r is failed }} {{ 'missing' in r.failed_when_result }}"}
    - {command: "true", until: false, retries: 1, delay: 0, failed_when: false, register: r, notify: polled}
    - debug: {msg: "{{ r is failed }} {{ r.failed_when_result }} {{ r.attempts }}"}
    - block:
        - {command: "true", until: false, retries: 1, delay: 0, failed_when: true, changed_when: false}
      rescue:
        - debug: {msg: rescued}
    - {command: "false", ignore_errors: true, register: r}
    - &exceptions
      debug: {msg: "{{ r.exception is defined }} {{ r.failed_when_suppressed_exception is defined }}"}
    - {command: "false", failed_when: false, register: r}
    - *exceptions
    - {assert: {that: [missing is defined, missing > 1], fail_msg: set it}, ignore_errors: true, register: r}
    - debug: {msg: "{{ r.msg }}: {{ r.assertion }}"}
    - {set_fact: {of_failed_task: 1}, failed_when: true, ignore_errors: true}
    - debug: {msg: "fact {{ of_failed_task is defined }}"}
  handlers:
    - {name: polled, debug: {msg: notified}}

- name: Omitted keywords
  hosts: h1
  gather_facts: false
  tasks:
    - block:
        - {fail: {}, ignore_errors: "{{ omit }}"}
        - debug: {msg: not reached}
      rescue:
        - debug: {msg: not ignored}
    - ignore_errors: true
      delegate_to: h2
      block:
        - {fail: {}, ignore_errors: "{{ omit }}"}
        - debug: {msg: "delegated to {{ ansible_delegated_vars | list }} as {{ ansible_delegated_vars.h2.inventory_hostname }}"}
    - {debug: {msg: "shown {{ ansible_delegated_vars is defined }}"}, no_log: "{{ omit }}"}
    - {debug: {msg: polled}, until: true, retries: "{{ omit }}", delay: "{{ omit }}", changed_when: true, notify: "{{ omit }}"}
    - set_fact: {kept: old}
    - set_fact: {kept: "{{ omit }}", unset: "{{ missing | default(omit) }}", other: 1}
    - debug: {msg: "{{ kept }} {{ unset is defined }} {{ other }}"}
    - action: {module: debug, args: {msg: nested arguments}}

- name: A task overrides the role's allow_duplicates
  hosts: h1
  gather_facts: false
  tasks:
    - include_role: {name: repeatable, allow_duplicates: false, tasks_from: "{{ omit }}"}
    - include_role: {name: repeatable}
    - include_role: {name: repeatable, allow_duplicates: false}

- name: Some files of a directory, and files that may be missing
  hosts: h1
  vars: {suffix: text}
  gather_facts: false
  tasks:
    - include_vars: {dir: vars/tree, depth: 1, name: found}
    - &found
      debug: {msg: "{{ found | sort | join(' ') }} {{ found.last | default('') }}"}
    - include_vars: {dir: vars/tree, files_matching: "^[0c]", name: found}
    - *found
    - include_vars: {dir: vars/tree, ignore_files: b.yml c.yml, name: found}
    - *found
    - include_vars: {dir: vars, extensions: [json], ignore_unknown_extensions: true, name: found}
    - *found
    - {include_vars: {file: missing.yml, name: absent}, ignore_errors: true}
    - {include_vars: "{{ item }}", with_first_found: [missing.yml], ignore_errors: true}
    - debug: {msg: "loaded {{ absent is defined }}"}
    - include_vars: >
        {{ item }}
      loop: [missing.yml, tree/b.yml]
      failed_when: false
    - debug: {msg: "{{ last }}"}
    - block:
        - {include_vars: missing.yml, ignore_errors: "{{ number == 9 }}"}
      rescue:
        - debug: {msg: not ignored}
