- name: Create the directory
  file: {path: "{{ jinja_root }}", state: directory, mode: "0755"}

- name: Render includes, imports and lookups
  template: {src: main.j2, dest: "{{ jinja_root }}/main", mode: "0644"}

- name: Render with other delimiters
  template:
    src: delimiters.j2
    dest: "{{ jinja_root }}/delimiters"
    mode: "0644"
    variable_start_string: "[%"
    variable_end_string: "%]"
    trim_blocks: false
    newline_sequence: '\r\n'

- name: Load the first variable file that exists
  include_vars: "{{ item }}"
  with_first_found: ["{{ jinja_unset }}.yml", fallback.yml]

- name: Loop over subelements
  set_fact: {jinja_items: "{{ jinja_items | default([]) + [item] }}"}
  with_subelements: ["{{ jinja_users }}", ids]

- name: Loop over a sequence
  set_fact: {jinja_items: "{{ jinja_items + [item] }}"}
  with_sequence: start=1 end={{ jinja_users | length }} format=n%02d

- name: Loop over a product
  set_fact: {jinja_items: "{{ jinja_items + [item] }}"}
  with_nested: [[1, 2], [x]]

- name: Record the items
  copy:
    content: "{{ jinja_found }} {{ jinja_items | to_json }}\n"
    dest: "{{ jinja_root }}/items"
    mode: "0644"
