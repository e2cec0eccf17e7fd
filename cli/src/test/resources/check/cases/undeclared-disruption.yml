- hosts: app
  tasks:
    - command: systemctl restart etcd
    - command: {argv: [systemctl, stop, etcd]}
    - shell: "sync; reboot"
    - shell: |
        sync
        service etcd stop
    - command: {cmd: systemctl restart etcd, disrupts: etcd}
    - command: systemctl status etcd
