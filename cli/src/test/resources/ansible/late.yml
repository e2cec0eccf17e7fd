# The same features where the plan cannot know the values, because they come from a command.
- hosts: pair
  gather_facts: false
  pre_tasks:
    - {command: "echo {{ number }}", register: echoed, changed_when: false}
  roles:
    - {role: left, when: echoed.stdout == '1'}
    - right
  tasks:
    - include_vars: {file: "tree/{{ '0' if echoed.stdout == '1' else 'b' }}.yml"}
    - debug: {msg: "last {{ last }}"}
    - {include_role: {name: early, public: true}, vars: {tint: late}, when: echoed.stdout == '2'}
    - {include_tasks: tasks/once.yml, when: echoed.stdout == '2'}
    - {include_tasks: tasks/item.yml, loop: "{{ echoed.stdout_lines }}", run_once: true}
    - {debug: {msg: flush}, changed_when: true, notify: "handler {{ echoed.stdout }}"}
    - {meta: flush_handlers, when: echoed.stdout == '1'}
    - {set_fact: {source: "{{ echoed.stdout }}"}, delegate_to: "h{{ 3 - echoed.stdout | int }}", delegate_facts: true}
    - debug: {msg: "from {{ source }}"}
    - {meta: end_host, when: echoed.stdout == '1'}
    - {debug: {msg: "remaining {{ ansible_play_hosts }}"}, run_once: true}
    - {command: "echo {{ inventory_hostname }}", run_once: true, register: who}
    - debug: {msg: "{{ who.stdout }}"}
  handlers:
    - {name: handler 1, debug: {msg: handler 1}}
    - {name: handler 2, debug: {msg: handler 2}}
