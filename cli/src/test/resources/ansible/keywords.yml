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
    - action: {module: debug, args: {msg: nested arguments}}

- name: A task overrides the role's allow_duplicates
  hosts: h1
  gather_facts: false
  tasks:
    - include_role: {name: repeatable, allow_duplicates: false, tasks_from: "{{ omit }}"}
    - include_role: {name: repeatable}
    - include_role: {name: repeatable, allow_duplicates: false}
