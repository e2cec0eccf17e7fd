- hosts: all
  become: true
  gather_facts: false
  vars:
    base: /srv/between
  tasks:
    - import_role: {name: own, tasks_from: none}
    - file: {path: "{{ base }}", state: directory, mode: "0755"}
    - note: {path: "{{ base }}/first", text: "{{ 'one' | framed('*') }}"}
      register: first
      notify: noted
    - name: Wait for the test
      shell: touch /srv/between.waiting; until [ -e /srv/between.go ]; do sleep 0.1; done
    - note: {path: "{{ base }}/second", text: "{{ first.text | framed('|') }} {{ first.changed }} {{ note_user }}"}
