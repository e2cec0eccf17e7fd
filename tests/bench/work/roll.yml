# A new version of a service, one host at a time: a large file, a unit, a restart, and until it answers.
- name: Roll
  hosts: all
  become: true
  strategy: {serial: 1}
  tasks:
    - copy: {src: "{{file}}", dest: /opt/svc/app.bin, mode: "0755"}
    - template: {src: templates/svc.service.mustache, dest: /etc/systemd/system/svc.service, mode: "0644"}
    - systemd: {name: svc, state: started, enabled: true}
    - wait_for: {port: 8080, timeout: 30}
