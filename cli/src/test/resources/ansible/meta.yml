- hosts: all
  gather_facts: false
  roles: [leaves, again]
  tasks:
    - {debug: {msg: notifying}, changed_when: true, notify: pending}
    - meta: end_host
      when: number == 1
    - debug: {msg: "still here: {{ ansible_play_hosts }} {{ ansible_play_batch }} {{ ansible_play_hosts_all }}"}
    - {debug: {msg: once}, run_once: true}
    - meta: noop
    - meta: end_play
      when: number == 3
    - debug: {msg: "the first host decides"}
  handlers:
    - {name: pending, debug: {msg: handler}}
- hosts: pair
  gather_facts: false
  tasks:
    - {debug: {msg: next play}, changed_when: true, notify: pending}
    - meta: end_play
      when: number == 1
    - debug: {msg: "unreachable"}
  handlers:
    - {name: pending, debug: {msg: handler}}
- hosts: pair
  gather_facts: false
  tasks:
    - include_tasks: tasks/end_play.yml
      when: number == 2
    - debug: {msg: "unreachable"}
