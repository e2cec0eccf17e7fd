- hosts: app
  defaults: {}
  tasks:
    - assert: {that: "true", msg: never, quiet: true}
    - file: {dest: /srv, state: directory}
    - systemd: {unit: app, scope: user}
    - copy: {src: files, dest: /srv, remote_src: true, backup: true}
    - set_fact: {cacheable: true, count: 1}
    - set_fact: n2=5 other=3
    - debug: {msg: "{{count}} {{n2}} {{other}}"}
    - include_tasks: {file: tasks/install.yml, apply: {tags: x}}
    - include_tasks: {file: no-hosts.yml}
