jinja_root: /srv/differential/jinja
jinja_port: 2379
jinja_config:
  name: "{{ ansible_user }}"
  urls: ["https://[fd00::1]:{{ jinja_port }}"]
  quoted: "yes"
  optional: "{{ jinja_unset | default(omit) }}"
jinja_partial:
  good: 1
  bad: "{{ jinja_unset }}"
jinja_users:
  - {name: ann, ids: [a, b]}
  - {name: bob, ids: []}
