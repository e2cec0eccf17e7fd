# Rolls a new version of a small systemd service out to its hosts, one at a time, leader last.
#
#   rappel check roll.yml -i hosts.yml                    validate the files offline
#   rappel plan  roll.yml -i hosts.yml -e version=2.0.0   show what would change
#   rappel run   roll.yml -i hosts.yml -e version=2.0.0   apply the changes
#
# If a task fails, that host is rolled back to its previous binary and unit and serves again. Later hosts are not
# touched.

- name: Before
  hosts: hello
  tasks:
    - name: Check that the service can spare a host
      assert:
        that: size(groups['hello']) >= 2
        fail_msg: the only host, {{inventory_hostname}}, must not be taken out of service
      run_once: true

    # The service keeps this file on the leader. The task is read-only, so it is repeated before each host: the leader
    # goes last even if leadership moves during the roll.
    - name: Find the leader
      command: {argv: [test, -e, /srv/hello/leader], read_only: true, ok: [0, 1]}
      register: leads

- name: Roll
  hosts: hello
  become: true
  vars:
    home: /usr/local/lib/hello
  strategy:
    serial: 1
    last: leads.rc == 0
    soak: 1s
  tasks:
    - name: Directory
      file: {path: "{{home}}", state: directory, mode: "0755"}

    - name: Binary
      copy: {src: "{{program}}", dest: "{{home}}/hello", mode: "0755"}

    - name: Unit
      template:
        src: templates/hello.service.mustache
        dest: /etc/systemd/system/hello.service
        mode: "0644"

    # No handler is needed: the service is restarted only if its files changed since it started.
    - name: Service
      systemd: {name: hello.service, state: started, enabled: true}

    - name: Serving
      wait_for:
        path: /run/hello/version
        search_regex: "^{{version}}$"
        timeout: 10

- name: After
  hosts: hello
  tasks:
    - name: Verify the version on every host
      command: {argv: [grep, -qx, "{{version}}", /run/hello/version], read_only: true}
