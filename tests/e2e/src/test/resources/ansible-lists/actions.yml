# Every action that has an action plugin. Where ansible-core may run it, an argument that Rappel lacks sends it there.
- hosts: all
  become: true
  gather_facts: false
  tasks:
    - gather_facts:
    - command: mkdir -p /tmp/parts /tmp/unpacked
      register: later
    - copy: {content: "one\n", dest: /tmp/parts/1, attributes: ""}
    - template: {src: files/text.j2, dest: /tmp/parts/2, attributes: ""}
    - assemble: {src: /tmp/parts, dest: /tmp/whole}
    - shell: cd /tmp && tar -cf whole.tar whole
    - unarchive: {src: /tmp/whole.tar, dest: /tmp/unpacked, remote_src: true, keep_newer: true}
    - fetch: {src: /tmp/unpacked/whole, dest: fetched, flat: true}
    - assert: {that: "lookup('file', 'fetched') == 'one\\n42'"}
    # Rappel has all of apt's arguments. That apt rejects this one of dnf shows that the plugin has called it.
    - package: {name: python3, nobest: true}
      register: by_apt
      failed_when: by_apt.msg is not search('Unsupported parameters for .*apt.* nobest')
    - service: {name: ssh, state: started, use: systemd}
    - uri: {url: "http://127.0.0.1:1/", use_gssapi: false}
      register: closed
      failed_when: closed.status != -1
    - validate_argument_spec: {argument_spec: {own: {type: int}}, provided_arguments: {own: 1}}
    - script: own.py
    - raw: "true"
    - include_vars: own.yml
    - set_fact: {other: "{{ own }}"}
    - set_stats: {data: {own: 1}}
    - debug: {var: other}
    - group_by: {key: own}
    - add_host: {name: host1, groups: other}
    - pause: {seconds: 1}
    - wait_for_connection:
    - when: later.rc != 0
      block:
        - async_status: {jid: "{{ later.stdout }}"}
        - dnf: {name: python3}
        - reboot:
        - fail:
