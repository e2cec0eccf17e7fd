- hosts: h1
  gather_facts: false
  vars: {words: "a b=c", empty: ""}
  environment: {A: play, B: play}
  module_defaults:
    debug: {msg: play default}
    ansible.builtin.command: {chdir: /usr, strip_empty_ends: false}
  tasks:
    - debug: msg="two  words"
    - debug: msg={{ words }}
    - debug: msg='{{ words | replace("a", "x y") }}\tz'
    - action: debug msg=action
    - action: {module: debug, msg: mapping}
    - ansible.legacy.debug: msg=inline
      args: {msg: args}
    - debug:
    - debug: {msg: "{{ missing | default(omit) }}"}
    - set_fact: a=1 b=yes c="{{ [1] }}" d={{ number }} e=
    - set_fact: {f: "yes", g: "{{ '1' }}", h: "{{ none }}", i: {x: "{{ omit }}", y: [1, "{{ omit }}"]}, j: "[1]", k: ~}
    - debug: {msg: "{{ [a, b, c, d, e, f, g, h, i, j, k] | to_json }}"}
    - {shell: "echo $A $B $C x=1 chdir=/", register: r, environment: {B: task, C: "{{ number }}"}}
    - &show
      debug: {msg: "lines {{ r.stdout_lines }}"}
    - shell: |
        echo "a  b" \
          c
        if true; then
          echo 'd=e'
        fi
      register: r
    - *show
    - command: >
        echo one
        {{ empty }} "two  2"
      register: r
    - *show
    - {command: sh -c 'pwd; echo', register: r}
    - *show
    - module_defaults:
        command: {chdir: /}
      environment: [{A: block}, {C: true}]
      block:
        - {command: sh -c 'pwd; echo $A $B $C; echo', register: r}
        - *show
    - {command: {argv: [echo, 1, "{{ omit }}", a b]}, register: r}
    - *show
    - {local_action: command echo local, register: r}
    - *show
