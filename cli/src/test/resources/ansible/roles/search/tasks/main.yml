- debug: {msg: "{{ lookup('file', 'where.txt') }}, {{ lookup('file', 'only.txt') }}, {{ lookup('template', 'where.j2') | trim }}"}
- include_vars: host_1.yml
- debug: {msg: "{{ from_role }}"}
- include_tasks: sub/start.yml
- import_tasks: sub/start.yml
- include_tasks: tasks/choice_2.yml
- debug: {msg: "{{ item | basename }}"}
  with_fileglob: "*.txt"
