- hosts: app
  defaults: {}
  tasks:
    - raw: ls
    - apt_key: {url: x}
    - ansible.posix.synchronize: {src: a, dest: /b}
    - ansible.posix.sysctl: {name: vm.swappiness, value: "1"}
    - ansible.posix.firewalld: {port: 22/tcp, state: enabled}
