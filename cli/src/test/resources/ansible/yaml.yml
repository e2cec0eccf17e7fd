- hosts: h1
  gather_facts: no
  vars_files: [vars/windows.yml, vars/unsafe.yml, vars/data.json]
  vars:
    base: &base {a: 1, b: "{{ number }}"}
    merged:
      <<: [*base, {c: 3, a: 0}]
      b: 2
    twice: {a: 1, b: 2, a: "{{ 3 }}"}
    repeated: 1
    repeated: 2
    scalars: [0644, 0o17, 0x1f, 1_000, 1e3, 1.10, 1:30, yes, Off, y, ~, "", 08, +1, .5, !!str 1]
    ports: {80: http, 443: "{{ 'https' }}"}
    day: 2024-01-02
    raw_play: !unsafe "{{ play }}"
    raw_tree: !unsafe {a: ["{{ tree }}"]}
    lazy: {used: 1, broken: "{{ missing }}"}
    folded: >-
      one
      two
  roles:
    - {role: unsafe, raw_param: !unsafe "{{ param }}"}
  tasks:
    - debug: {msg: "{{ merged | to_json(sort_keys=true) }} {{ twice }} {{ repeated }}"}
    - debug: {msg: "scalars {{ scalars }}"}
    - debug: {msg: "{% for port, name in ports.items() %}{{ port }}={{ name }} {% endfor %}"}
    - debug: {msg: "{{ day }} {{ lazy.used }} {{ folded }}"}
    - debug: {msg: "{{ windows | to_json }} {{ tabbed }} {{ from_json }}"}
    - debug: {msg: "{{ raw_play }} {{ raw_tree }} {{ raw_file }} {{ raw_group }} {{ raw_host }} {{ hostvars.h1.raw_host }}"}
    - include_vars: {file: unsafe.yml, name: boxed}
    - set_fact: {raw_fact: !unsafe "{{ fact }}"}
    - debug: {msg: "{{ boxed }} {{ raw_fact }} {{ item }} {{ raw_task }}"}
      vars: {raw_task: !unsafe "{{ task }}"}
      loop: [!unsafe "{{ item }}"]
    - debug: {msg: !unsafe "{{ argument }}"}
    - &task
      debug: {msg: "anchored"}
      when: false
    - <<: *task
      when: true
    - debug: {msg: first}
      debug: {msg: second}
      when: false
      when: yes
    - {debug: {msg: no conditions}, when: [], vars: ~, name: ~}
    - {debug: {msg: template as a condition}, when: "{{ number == 1 }}"}
