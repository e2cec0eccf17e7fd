- hosts: h1
  gather_facts: false
  vars:
    users: [{name: a, keys: [1, 2]}, {name: b, keys: []}]
  tasks:
    - debug: {msg: "loop {{ item }}"}
      loop: [[1, 2], ~, "{{ number }}"]
    - debug: {msg: "items {{ item }}"}
      with_items: [[1, [2]], 3]
    - debug: {msg: "scalar {{ item }}"}
      with_items: "{{ greeting }}"
    - debug: {msg: "dict {{ item.key }}={{ item.value }}"}
      with_dict: {b: 1, a: 2}
    - debug: {msg: "nested {{ item | list }}"}
      with_nested: [[a, b], [1]]
    - debug: {msg: "together {{ item | list }}"}
      with_together: [[a, b], [1]]
    - debug: {msg: "subelements {{ item.0.name }} {{ item.1 }}"}
      with_subelements: ["{{ users }}", keys]
    - debug: {msg: "indexed {{ item.0 }} {{ item.1 }}"}
      with_indexed_items: [a]
    - debug: {msg: "{{ i }} {{ n }} {{ ansible_loop_var }} {{ item | default('-') }} {{ ansible_loop | to_json(sort_keys=true) }}"}
      loop: [a, b]
      loop_control: {loop_var: n, index_var: i, extended: true, label: x}
    - debug: {msg: "allitems {{ ansible_loop.allitems is defined }}"}
      loop: [a]
      loop_control: {extended: true, extended_allitems: false}
    - debug: {msg: "no loop"}
      loop:
    - set_fact: {sum: "{{ sum | default(0) + item }}"}
      loop: [1, 2, 3]
      when: sum | default(0) < 3
    - debug: {msg: "sum {{ sum }}"}
    - debug: {msg: "previous {{ previous.msg | default('-') }}"}
      loop: [1, 2]
      register: previous
    - set_fact: {grown: [1]}
    - set_fact: {grown: "{{ grown + [item] }}"}
      loop: "{{ grown + [2] }}"
    - debug: {msg: "{{ grown }} {{ item | default('-') }}"}
    - debug: {msg: "{{ twice }}"}
      vars: {twice: "{{ item * 2 }}"}
      loop: [1, 2]
    - set_fact: {a: 1}
    - set_fact: {a: 2, b: "{{ a }}"}
    - debug: {msg: "{{ a }} {{ b }}"}
    - when: item > 1
      block:
        - debug: {msg: "block {{ item }}"}
          loop: [1, 2]
