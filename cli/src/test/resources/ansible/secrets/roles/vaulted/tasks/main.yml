- include_vars: more.yml
- copy: {src: key.txt, dest: "{{ out }}/key"}
- template: {src: config.j2, dest: "{{ out }}/config"}
- name: Show {{ of_role }}
  debug: {msg: "{{ of_role }} {{ of_include | upper }} {{ accounts }}"}
- debug: {var: accounts}
- shell: echo {{ item.password }} | tee -a {{ out }}/log
  loop: "{{ accounts }}"
  register: echoed
- debug: {var: echoed}
- include_tasks: write.yml
  vars: {hide: false}
  loop: "{{ accounts | map(attribute='password') }}"

- shell: echo {{ argument }} $TOKEN | tee -a {{ out }}/log
  environment: {TOKEN: "{{ in_environment }}"}
  no_log: true
- shell: printf 'hu%s\n' sh-output | tee -a {{ out }}/log
  register: generated
  no_log: true
- copy: {content: "{{ generated.stdout }}", dest: "{{ out }}/generated"}
- shell: echo {{ item.password | default(item) }} >> {{ out }}/log
  loop: "{{ items }}"
  register: looped
  no_log: true
- debug: {msg: "{{ item }}"}
  loop: "{{ items }}"
  when: item is string
  no_log: true
- include_tasks: write.yml
  vars: {hide: true}
  loop: "{{ included_items }}"
  no_log: true
- set_fact: {kept: "{{ fact }}"}
  no_log: true
- shell: echo {{ failing }}; exit 1
  ignore_errors: true
  no_log: true
- shell: echo {{ failing }} >&2; exit 1
  no_log: true
