- name: Order, topics and sections
  hosts: pair
  gather_facts: false
  vars: {unit: web}
  pre_tasks:
    - {debug: {msg: pre}, changed_when: true, notify: [second, first, second]}
  tasks:
    - {debug: {msg: unchanged}, notify: first}
    - {debug: {msg: topic}, changed_when: number == 1, notify: topic}
    - meta: flush_handlers
      when: number == 2
    - debug: {msg: "after the conditional flush"}
    - meta: flush_handlers
    - {debug: {msg: chain}, changed_when: true, notify: [chain, "restart {{ unit }}", included, imported]}
    - notify: twin
      block:
        - {debug: {msg: block}, changed_when: true}
  post_tasks:
    - {debug: {msg: post}, changed_when: true, notify: twin topic}
    - {debug: {msg: "{{ item }}"}, changed_when: item == 'second', notify: "{{ item }}", loop: [second, last]}
  handlers:
    - {name: first, debug: {msg: first handler}, listen: topic}
    - {name: second, debug: {msg: second handler}}
    - {debug: {msg: nameless handler}, listen: [topic, other]}
    - {name: chain, debug: {msg: chain handler}, changed_when: true, notify: [first, last]}
    - {name: "restart {{ unit }}", debug: {msg: templated handler}, when: number == 2}
    - {name: included, include_tasks: tasks/item.yml, loop: [1, 2]}
    - import_tasks: tasks/handlers.yml
    - {name: twin, debug: {msg: first twin}}
    - {name: twin, debug: {msg: second twin}, listen: twin topic}
    - {name: last, debug: {msg: last handler}}
- name: Roles
  hosts: h1
  gather_facts: false
  pre_tasks:
    - include_role: {name: late}
    - {debug: {msg: pre}, changed_when: true, notify: [everyone, reload]}
  roles:
    - {role: early, tint: red}
    - {role: early, tint: blue}
  tasks:
    - meta: flush_handlers
    - {debug: {msg: qualified}, changed_when: true, notify: "early : reload"}
  handlers:
    - {name: reload, debug: {msg: play reload}}
    - {name: own, debug: {msg: play listener}, listen: everyone}
- name: A handler is hidden only once the role is included
  hosts: h1
  gather_facts: false
  tasks:
    - include_role: {name: late}
      when: false
    - {debug: {msg: before}, changed_when: true, notify: reload}
    - meta: flush_handlers
    - include_role: {name: late}
    - {debug: {msg: after}, changed_when: true, notify: reload}
  handlers:
    - {name: reload, debug: {msg: play reload}}
- name: A role that one host includes has handlers for all
  hosts: pair
  gather_facts: false
  tasks:
    - include_role: {name: late}
      when: number == 1
    - {debug: {msg: shared}, changed_when: true, notify: [reload, everyone]}
  handlers:
    - {name: reload, debug: {msg: play reload}}
- name: Blocks of handlers
  hosts: h1
  gather_facts: false
  tasks:
    - {debug: {msg: blocks}, changed_when: true, notify: twin}
  handlers:
    - {name: twin, debug: {msg: outside}}
    - block:
        - {name: twin, debug: {msg: inside}}
- name: Batches
  hosts: all
  gather_facts: false
  serial: 1
  tasks:
    - {debug: {msg: "batch {{ ansible_play_batch }}"}, changed_when: true, run_once: true, notify: done}
  handlers:
    - {name: done, debug: {msg: batch handler}}
- name: Once
  hosts: pair
  gather_facts: false
  tasks:
    - {debug: {msg: once}, changed_when: true, run_once: true, notify: each}
    - {debug: {msg: second only}, changed_when: number == 2, notify: single}
    - command: "false"
      ignore_errors: true
      notify: never
    - command: echo {{ number }}
      register: echoed
      changed_when: echoed.stdout == '2'
      notify: later
  handlers:
    - {name: each, debug: {msg: each handler}}
    - {name: single, debug: {msg: single handler}, run_once: true}
    - {name: never, debug: {msg: never}}
    - {name: later, debug: {msg: later handler}}
