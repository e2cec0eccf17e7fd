- name: Write {{ item }}
  shell: echo {{ item }} >> {{ out }}/log
  no_log: "{{ hide }}"
