- hosts: all
  gather_facts: false
  vars: {of_play: 1}
  tasks:
    - set_fact: {double: "{{ number * 2 }}"}
    - debug: {msg: "{{ groups.all | map('extract', hostvars, 'double') | list }} {{ hostvars.h2.greeting }} {{ hostvars.h2.of_play | default('-') }}"}
    - debug: {msg: "{{ group_names }} {{ inventory_hostname_short }} {{ ansible_play_hosts }} {{ inventory_dir | basename }} {{ ansible_play_name }}"}
    - {set_fact: {leader: "{{ inventory_hostname }}"}, run_once: true}
    - {command: "echo {{ number }}", run_once: true, register: once}
    - {debug: {msg: not the first host}, run_once: true, when: number == 2, register: skipped}
    - {include_vars: "tree/b.yml", run_once: true}
    - debug: {msg: "{{ leader }} {{ once.stdout }} {{ skipped is skipped }} {{ last }}"}
    - {set_fact: {mine: "{{ number }}"}, delegate_to: h3, when: number == 1}
    - {set_fact: {given: "{{ number }}"}, delegate_to: h3, delegate_facts: true, when: number == 1}
    - {set_fact: {spread: "{{ item }}"}, delegate_to: "{{ item }}", delegate_facts: true, loop: [h2, h3], run_once: true}
    - debug: {msg: "{{ mine | default('-') }} {{ given | default('-') }} {{ spread | default('-') }}"}
    - {debug: {msg: "delegated {{ inventory_hostname }} {{ number }} {{ ansible_host }}"}, delegate_to: h2}
    - {debug: {msg: "here"}, delegate_to: "{{ missing | default(omit) }}"}
- hosts: localhost
  gather_facts: false
  tasks:
    - set_fact: {local: "{{ hostvars.h3.double }}"}
    - debug: {msg: "{{ local }} {{ ansible_connection }} {{ 'localhost' in groups.all }} {{ p03 }}"}
- hosts: pair:!h1:spare
  gather_facts: false
  order: reverse_sorted
  tasks:
    - debug: {msg: "{{ double }} {{ hostvars.localhost.local }} {{ hostvars.h1.mine }}"}
    - {debug: {msg: first in order}, run_once: true}
- hosts: all
  gather_facts: false
  serial: [1, 2]
  tasks:
    - set_fact: {visited: true}
    - debug: {msg: "{{ hostvars | dict2items | selectattr('value.visited', 'defined') | map(attribute='key') | sort }} {{ ansible_play_hosts }}"}
    - {debug: {msg: once in the batch}, run_once: true}
