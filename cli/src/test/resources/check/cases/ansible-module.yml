- hosts: app
  tasks:
    - fetch: ls
    - apt_key: {url: x}
    - ansible.posix.synchronize: {src: a, dest: /b}
    - ansible.posix.sysctl: {name: vm.swappiness, value: "1"}
    - ansible.posix.authorized_key: {user: ops, key: ssh-ed25519 AAAA}
