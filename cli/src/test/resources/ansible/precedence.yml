# options: -e p18=extra
# Each pNN is defined at two adjacent levels.
- hosts: h1
  gather_facts: false
  vars: {p09: play, p10: play, chosen: files}
  vars_files:
    - [missing.yml, "precedence_{{ chosen }}.yml"]
  roles:
    - {role: precedence, p16: param, p17: param}
  tasks:
    - debug: {msg: "after {{ p00 }}, {{ p11 }}, {{ p12 }}, {{ p14 }}, {{ p16 }}, {{ p17 | default('-') }}"}
- hosts: h1
  gather_facts: false
  vars: {p14: play, p15: play}
  tasks:
    - debug: {msg: "next play {{ p00 | default('-') }}, {{ p10 | default('-') }}, {{ p14 }}, {{ p15 }}"}
    - debug: {msg: "hostvars {{ hostvars.h1.p14 }}, {{ hostvars.h1.p15 }}, {{ hostvars.h1.p09 }}"}
    - include_tasks: tasks/shadow.yml
      vars: {x: include}
    - import_tasks: tasks/shadow.yml
      vars: {x: import}
    - include_tasks: {file: tasks/shadow.yml, apply: {vars: {x: apply}}}
    - debug: {msg: "loop {{ p18 }}"}
      loop: [item]
      loop_control: {loop_var: p18}
- import_playbook: nested/play.yml
  vars: {x: import_playbook}
  when: number == 1
