# Holds with ansible-core 2.18 and earlier. AnsibleSeriesIT runs it with the real one.
- hosts: localhost
  gather_facts: false
  vars:
    literal: 5
    passed_on: "{{ literal }}"
    rendered: "{{ passed_on }}"
    from_fact: "{{ fact }}"
    from_json_fact: "{{ json_fact }}"
    from_block: "{% set pair %}[1, 2]{% endset %}{{ pair | length }}"
    from_macro: "{% macro pair() %}[1, 2]{% endmacro %}{{ pair() | length }}"
    short: "{{ {'a': 1} | to_json }}"
    qualified: "{{ {'a': 1} | ansible.builtin.to_json }}"
    colour: blue
    condition: colour | length == 4
  tasks:
    - set_fact: {fact: '["a", "b"]', json_fact: "{{ ['c'] | to_json }}"}
    - assert:
        that:
          - passed_on == 5
          - rendered == '5'
          - fact is string
          - from_fact == ['a', 'b']
          - from_json_fact is string
          - from_block == '2'
          - from_macro == '2'
          - short is string
          - qualified is mapping
    - assert: {that: "{{ item }} != 'unset'"}
      loop: [colour, literal]
    - assert: {that: "{{ condition }}"}
    - fail:
      when: "{{ condition }} and {{ literal }} > 5"
