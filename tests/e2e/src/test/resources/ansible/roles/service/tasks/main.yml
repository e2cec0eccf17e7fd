- name: Create the directory
  ansible.builtin.command: mkdir -p {{ service_directory }}
  args:
    creates: "{{ service_directory }}"

- name: Read the environment with become
  ansible.builtin.shell: echo "$PWD $PATH $HOME $(umask) $(locale charmap)"; echo; echo
  register: as_root
  changed_when: false
  check_mode: false

- name: Read the environment without become
  ansible.builtin.shell: echo "$PWD $PATH $HOME $(umask) $(locale charmap)"
  become: false
  environment:
    LANG: C
  register: as_login
  changed_when: false

- name: Split and expand arguments
  ansible.builtin.command: printf <%s> '$HOME' ~daemon/x "a \" b" $UNSET * |
  register: words
  changed_when: false

- name: Pass input
  ansible.builtin.command:
    argv: [cat]
    stdin: "a\n"
    strip_empty_ends: false
  register: piped
  changed_when: false

- name: Tolerate failures
  ansible.builtin.command: "{{ item }}"
  loop: [no-such-program, /etc/passwd, sh -c 'echo e >&2; exit 3']
  register: failures
  failed_when: false
  changed_when: false

- name: Skip a command
  ansible.builtin.command:
    cmd: "false"
    removes: ~/no-such-file
  register: skipped_command

- name: Run a local script
  ansible.builtin.script:
    cmd: report.sh 'a b'
    chdir: "{{ service_directory }}"
    creates: "{{ service_directory }}/script.txt"
  environment:
    GREETING: hello

- name: Install the units
  ansible.builtin.copy:
    dest: /etc/systemd/system/{{ item.name }}
    content: "{{ item.text }}"
    mode: "0644"
  loop:
    - name: differential@.service
      text: |
        [Service]
        ExecStart=/bin/sleep infinity
        ExecStartPost=/bin/sh -c 'echo start %i >> {{ service_directory }}/events'
        ExecReload=/bin/sh -c 'echo reload %i >> {{ service_directory }}/events'
        [Install]
        WantedBy=multi-user.target
    - name: differential-once.service
      text: |
        [Service]
        Type=oneshot
        ExecStart=/bin/sh -c 'echo once >> {{ service_directory }}/events'
  loop_control:
    label: "{{ item.name }}"
  notify: Restart the worker

- name: Install an init script
  ansible.builtin.copy:
    dest: /etc/init.d/differential-sysv
    content: |
      #!/bin/sh
      ### BEGIN INIT INFO
      # Provides: differential-sysv
      # Default-Start: 2 3 4 5
      # Default-Stop: 0 1 6
      ### END INIT INFO
      echo "sysv $1" >> {{ service_directory }}/events
    mode: "0755"

- name: Reload systemd
  ansible.builtin.systemd:
    daemon_reload: true
  register: manager

- name: Start the units
  ansible.builtin.service:
    name: "{{ item }}"
    state: started
    enabled: true
  loop: [differential@one, differential-once, differential-sysv]
  register: started

- name: Reload a running and a stopped unit
  ansible.builtin.systemd_service:
    name: differential@{{ item }}
    state: reloaded
  loop: [one, two]
  register: reloaded

- name: Restart a unit with a command
  ansible.builtin.shell: systemctl restart differential@two

- name: Stop a unit
  ansible.builtin.systemd:
    name: differential@two
    state: stopped
    enabled: false
  register: stopped

- name: Mask a unit that is not installed
  ansible.builtin.systemd:
    name: differential-masked
    masked: true

- name: Stop a unit that is not installed
  ansible.builtin.service:
    name: differential-missing
    state: stopped
  register: missing
  failed_when: missing is failed and 'Could not find the requested service' not in missing.msg

- name: Set a variable
  ansible.builtin.set_fact:
    answer: "yes"
    cacheable: false
  register: facts

- name: Tolerate a false assertion
  ansible.builtin.assert:
    that: [answer is string, cacheable is defined]
    msg: not a variable
  register: asserted
  ignore_errors: true

- name: Record the results
  ansible.builtin.copy:
    dest: "{{ service_directory }}/results.txt"
    content: |
      [{{ as_root.stdout }}] [{{ as_login.stdout }}]
      {{ words.stdout }} {{ words.cmd | to_json }}
      {{ piped.stdout_lines | to_json }}
      {% for result in failures.results %}
      {{ result.rc }} {{ result.msg }} {{ result.stderr_lines | to_json }}
      {% endfor %}
      {{ skipped_command.rc }} {{ skipped_command.stdout }} {{ skipped_command.changed }}
      {{ manager.changed }}
      {% for result in started.results + reloaded.results + [stopped] %}
      {{ result.name }} {{ result.state }} {{ result.enabled | default('-') }} {{ result.status.LoadState }}
      {% endfor %}
      {{ stopped.status.ActiveState }} {{ missing.msg }}
      {{ facts.ansible_facts | to_json }} {{ asserted.assertion }} {{ asserted.msg }}
    mode: "0644"
