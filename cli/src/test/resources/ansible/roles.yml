- name: Visibility
  hosts: h1
  gather_facts: false
  vars:
    seen: "{{ left_default | default('-') }} {{ left_var | default('-') }} {{ base_var | default('-') }} {{ shared | default('-') }}"
  tasks:
    - debug: {msg: "before {{ seen }}"}
    - include_role: {name: left}
    - debug: {msg: "private {{ seen }}"}
    - include_role: {name: left, public: true}
      when: false
    - debug: {msg: "skipped {{ seen }}"}
    - include_role: {name: left, public: true}
      vars: {tint: red}
    - debug: {msg: "public {{ seen }} {{ tint | default('-') }}"}
- name: Imports are visible to the whole play
  hosts: h1
  gather_facts: false
  tasks:
    - debug: {msg: "before {{ left_default | default('-') }} {{ shared | default('-') }}"}
    - import_role: {name: left}
      vars: {left_var: imported, tint: blue}
    - import_role: {name: right}
    - debug: {msg: "after {{ left_var }} {{ shared }} {{ tint | default('-') }} {{ ansible_play_role_names }}"}
- name: Dependencies and duplicates
  hosts: h1
  gather_facts: false
  roles:
    - left
    - right
    - left
    - {role: left, tint: green}
    - {role: left, tint: green}
    - {role: left, vars: {tint: grey}}
    - {role: base, tags: other}
    - again
    - again
  tasks:
    - debug: {msg: "{{ tint | default('-') }} {{ role_name | default('-') }} {{ ansible_role_names | unique | sort }}"}
    - include_role: {name: base}
    - include_role: {name: base, allow_duplicates: false}
    - include_role: {name: right, allow_duplicates: false}
    - include_role: {name: right, allow_duplicates: false}
- name: A dependency that was skipped runs later
  hosts: pair
  gather_facts: false
  roles:
    - {role: left, when: number == 1}
    - right
- name: So does one whose tasks were all skipped
  hosts: pair
  gather_facts: false
  roles:
    - {role: needs_optional, wanted: "{{ number == 1 }}"}
    - {role: needs_optional, wanted: true}
- name: Entry points and nesting
  hosts: h1
  gather_facts: false
  collections: [acme.tools]
  roles:
    - {role: outer, tint: param}
    - acme.tools.packed
    - helper
  tasks:
    - include_role: {name: outer, tasks_from: other.yml, vars_from: other, defaults_from: other}
    - include_role: name={{ item }}
      loop: [base, again]
