- name: Build groups from a result
  hosts: all
  become: true
  gather_facts: false
  tasks:
    - file: {path: /srv/runtime, state: directory, mode: "0777"}
    - {command: id -un, register: user, changed_when: false}
    - {group_by: {key: "as_{{ user.stdout }}"}, changed_when: false}
    - add_host: {name: "{{ item }}", groups: privileged}
      loop: "{{ ansible_play_hosts }}"
      when: hostvars[item].user.stdout == 'root'
      changed_when: false

- name: Run jobs as another user
  hosts: as_root
  become: true
  become_user: jobs
  gather_facts: false
  tasks:
    - shell: until [ -e /srv/runtime/go ]; do sleep 0.1; done; id -un
      async: 300
      poll: 0
      register: job
    - {async_status: {jid: "{{ job.ansible_job_id }}"}, register: early}
    - {shell: touch /srv/runtime/go; id -un, async: 300, poll: 1, register: polled}
    - async_status: {jid: "{{ job.ansible_job_id }}"}
      register: done
      until: done is finished
      retries: 100
      delay: 1
    - async_status: {jid: "{{ job.ansible_job_id }}", mode: cleanup}
    - copy:
        dest: /srv/runtime/jobs
        content: "early={{ early is finished }} polled={{ polled.stdout }} done={{ done.stdout }} rc={{ done.rc }}\n"

- name: Write the results of lookups
  hosts: privileged
  become: true
  gather_facts: false
  tasks:
    - copy:
        dest: /srv/runtime/{{ item }}
        content: "{{ lookup('pipe', 'echo piped') }} {{ lookup('password', playbook_dir ~ '/password') }} {{ group_names | join('+') }}\n"
      with_lines: seq 2
