# What work/roll.yml says, in Ansible's words.
- hosts: all
  become: true
  serial: 1
  tasks:
    - copy: {src: "{{file}}", dest: /opt/svc/app.bin, mode: "0755"}
    - template: {src: "{{playbook_dir}}/../work/templates/svc.service.mustache", dest: /etc/systemd/system/svc.service, mode: "0644"}
    - systemd: {name: svc, state: restarted, enabled: true, daemon_reload: true}
    - wait_for: {port: 8080, timeout: 30}
