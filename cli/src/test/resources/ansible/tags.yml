# options:
# options: --tags a
# options: --tags b,rare --skip-tags always
# options: --skip-tags a
# options: --tags untagged
# options: --tags tagged --skip-tags b
- hosts: h1
  gather_facts: false
  roles:
    - {role: left, tags: a}
    - {role: right, tags: [b]}
  tasks:
    - debug: {msg: "untagged {{ ansible_run_tags | sort }} {{ ansible_skip_tags }}"}
    - debug: {msg: "always"}
      tags: always
      changed_when: true
      notify: tagged handler
    - meta: flush_handlers
    - debug: {msg: "never"}
      tags: [never, rare]
    - debug: {msg: "a and b"}
      tags: a, b
    - {import_tasks: tasks/tagged.yml, tags: a, vars: {by: import}}
    - {include_tasks: tasks/tagged.yml, tags: a, vars: {by: include}}
    - {include_tasks: tasks/tagged.yml, tags: always, vars: {by: always}}
    - {include_tasks: {file: tasks/tagged.yml, apply: {tags: a}}, tags: a, vars: {by: apply}}
    - {import_tasks: tasks/tagged.yml, vars: {by: plain import}}
    - {include_tasks: tasks/tagged.yml, vars: {by: plain include}}
    - tags: a
      block:
        - {include_tasks: tasks/tagged.yml, vars: {by: block}}
    - {include_role: {name: again}, tags: a}
  handlers:
    - name: tagged handler
      debug: {msg: "handler"}
      tags: a
