# options:
# options: --tags nesting --skip-tags inner
- name: Parts and nesting
  hosts: all
  tags: nesting
  gather_facts: false
  tasks:
    - always:
        - debug: {msg: "always {{ word }}: {{ ansible_failed_task is defined }}"}
      rescue:
        - debug: {msg: "rescue {{ word }}: {{ ansible_failed_task.name }} {{ ansible_failed_task.action }}"}
        - debug: {msg: "{{ ansible_failed_result.rc }} {{ ansible_failed_result.stdout }} {{ tried is failed }} {{ rest is defined }}"}
          register: rescued
      block:
        - {name: Try, shell: "echo out; exit {{ number - 1 }}", register: tried, changed_when: false}
        - {debug: {msg: rest of the body}, register: rest}
      vars: {word: inherited}
    - debug: {msg: "after: {{ rescued is defined }} {{ ansible_failed_result.rc | default('none') }}"}
    - block:
        - block:
            - {fail: {msg: body}, when: number == 1}
          rescue:
            - {fail: {msg: "rescue of {{ ansible_failed_result.msg }}"}, tags: inner}
            - {debug: {msg: not reached}, tags: inner}
          always:
            - {debug: {msg: inner always}}
            - {fail: {msg: always}, when: number == 2}
            - {debug: {msg: end of inner always}}
        - block:
            - fail: {msg: second body}
          always:
            - debug: {msg: always without a rescue}
        - debug: {msg: not reached}
      rescue:
        - debug: {msg: "outer rescue: {{ ansible_failed_result.msg }}"}
        - block: [{fail: {msg: nested in a rescue}}]
          rescue: [{debug: {msg: "{{ ansible_failed_result.msg }}"}}]
      always:
        - block: [{fail: {msg: nested in always}}]
          rescue: [{debug: {msg: "{{ ansible_failed_result.msg }}"}}]
    - block: [{fail: {}}]
      rescue: [{debug: {msg: a block with a condition}}]
      always: [{debug: {msg: its always}}]
      when: number == 3
    - block: [{fail: {}, ignore_errors: true}]
      rescue: [{debug: {msg: not reached}}]
    - block: [{fail: {}}]
      rescue: [{meta: noop}]
      always: []

- name: Kinds of failures
  hosts: pair
  gather_facts: false
  tasks:
    - block: [{debug: {msg: "{{ nowhere }}"}}]
      rescue: [{debug: {msg: "undefined: {{ ansible_failed_result.failed }}"}}]
    - block: [{debug: {}, when: nowhere}]
      rescue: [{debug: {msg: undefined in a condition}}]
    - block: [{assert: {that: number == 1, fail_msg: not one}}]
      rescue: [{debug: {msg: "assert: {{ ansible_failed_result.msg }}"}}]
    - block: [{copy: {src: nowhere, dest: /nowhere/file}}]
      rescue: [{debug: {msg: missing source}}]
    - block: [{ansible.builtin.slurp: {src: /nowhere}}]
      rescue: [{debug: {msg: "missing file: {{ ansible_failed_task.action }}"}}]
    - block: [{command: "true", failed_when: true, changed_when: false}]
      rescue: [{debug: {msg: "failed_when: {{ ansible_failed_result.failed_when_result }}"}}]
    - block: [{command: "test {{ item }} = a", loop: [a, b], register: looped, changed_when: false}]
      rescue:
        - debug: {msg: "loop: {{ ansible_failed_result.results | map(attribute='rc') | list }} {{ looped.msg }} {{ looped is failed }}"}
    - block: [{command: "false", register: polled, until: polled.rc == 0, retries: 1, delay: 0, changed_when: false}]
      rescue: [{debug: {msg: "until: {{ ansible_failed_result.attempts }} {{ polled.rc }}"}}]
    - block: [{command: "false", delegate_to: h3, changed_when: false}]
      rescue: [{debug: {msg: "delegated for {{ inventory_hostname }}"}}]
    - block: [{fail: {}, when: number == 2}]
      rescue: [{debug: {msg: once in a rescue}, run_once: true}]
    - debug: {msg: "remaining: {{ ansible_play_hosts }}"}

- name: Includes and handlers
  hosts: pair
  gather_facts: false
  tasks:
    - {include_tasks: tasks/rescued.yml, loop: [1, 2]}
    - block:
        - {include_tasks: tasks/failing.yml, loop: [1, 2]}
      rescue:
        - debug: {msg: "{{ ansible_failed_task.name }}"}
        - {include_tasks: tasks/rescued.yml, loop: [1], when: number > 0}
      always:
        - {include_tasks: tasks/rescued.yml, loop: [2]}
    - block:
        - {debug: {msg: notifying}, changed_when: true, notify: first}
        - {fail: {}, when: number == 1}
        - meta: flush_handlers
      rescue:
        - {debug: {msg: notifying in a rescue}, changed_when: true, notify: second}
    - debug: {msg: before the flush}
    - meta: flush_handlers
    - block:
        - {debug: {msg: notifying}, changed_when: true, notify: first}
        - {fail: {}, when: number == 1}
      rescue:
        - meta: flush_handlers
      always:
        - debug: {msg: always}
    - block:
        - {debug: {msg: notifying}, changed_when: true, notify: failing}
        - meta: flush_handlers
      rescue:
        - debug: {msg: "handler: {{ ansible_failed_task.name }}"}
    - block:
        - {meta: end_host, when: number == 1}
      always:
        - debug: {msg: not ended}
  handlers:
    - {name: first, debug: {msg: first handler}}
    - {name: second, debug: {msg: second handler}}
    - {name: failing, fail: {}}
