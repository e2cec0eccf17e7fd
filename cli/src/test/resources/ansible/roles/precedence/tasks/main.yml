- set_fact: {p15: set_fact, p16: set_fact}
- include_vars: more.yml
- include_tasks: show.yml
  vars: {p17: include, p18: include}
