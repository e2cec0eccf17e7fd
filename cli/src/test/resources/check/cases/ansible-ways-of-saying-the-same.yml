- hosts: app
  defaults: {}
  tasks:
    - apt: {pkg: [nginx, curl], state: installed, update-cache: yes, force_apt_get: true}
    - ansible.builtin.yum: {name: curl, state: removed, disable_gpg_check: no}
    - community.general.zypper: {name: curl}
    - user: {user: app, createhome: no, force: no}
    - file: {dest: /srv, state: directory}
    - systemd: {unit: app, scope: system, state: started}
    - reboot: {connect_timeout: 5, reboot_timeout_sec: 300}
    - shell: make install
      args: {chdir: /src, creates: /usr/bin/x, warn: no}
    - command: {cmd: env, creates: /srv/a}
      args: {creates: /srv/b}
      environment: {PATH: /opt/bin}
    - apt: {pkg: nginx, name: curl}
    - systemd: {unit: app, scope: user}
    - copy: {content: a, dest: /srv/a}
      environment: {PATH: /opt/bin}
    - setup: {gather_subset: min}
    - apt: {update_cache: yes, cache_valid_time: 3600}
    - systemd: {daemon_reload: yes}
    - package: {name: nginx, autoremove: yes}
    - apt: {name: nginx}
      environment: {http_proxy: "http://proxy:3128"}
