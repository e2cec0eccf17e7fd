- file: {path: "{{ base }}", state: directory, mode: "0777"}
- note: {path: "{{ base }}/as-nobody", text: !unsafe "{{ 6 * 7 }}"}
  become_user: nobody
  environment: {GREETING: hello}
  register: first
  notify: noted
- name: Pass on the host's text and the module's fact
  note: {path: "{{ base }}/again", text: "{{ first.text }} {{ note_user }}"}
- render: {template: own.conf.j2, dest: "{{ base }}/own.conf"}
- ansible.windows.win_file: {path: 'C:\through'}
  when: ansible_facts.os_family == 'Windows'
