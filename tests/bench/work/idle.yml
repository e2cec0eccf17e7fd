# Twenty tasks that change nothing once they were run: what an idle run costs.
- name: Nothing to change
  hosts: all
  become: true
  vars: {listen: 8088}
  tasks:
    - file: {path: /opt/bench/d0, state: directory, owner: ops, group: ops, mode: "0750"}
    - file: {path: /opt/bench/d1, state: directory, owner: ops, group: ops, mode: "0750"}
    - file: {path: /opt/bench/d2, state: directory, owner: ops, group: ops, mode: "0750"}
    - file: {path: /opt/bench/d3, state: directory, owner: ops, group: ops, mode: "0750"}
    - copy: {dest: /opt/bench/c0.conf, content: "setting0 = value0\n", mode: "0644"}
    - copy: {dest: /opt/bench/c1.conf, content: "setting1 = value1\n", mode: "0644"}
    - copy: {dest: /opt/bench/c2.conf, content: "setting2 = value2\n", mode: "0644"}
    - copy: {dest: /opt/bench/c3.conf, content: "setting3 = value3\n", mode: "0644"}
    - template: {src: templates/app.conf.mustache, dest: /opt/bench/t0.conf, mode: "0640"}
    - template: {src: templates/app.conf.mustache, dest: /opt/bench/t1.conf, mode: "0640"}
    - template: {src: templates/app.conf.mustache, dest: /opt/bench/t2.conf, mode: "0640"}
    - copy: {dest: /opt/bench/l0.conf, content: "limit0 4096\n", mode: "0644"}
    - copy: {dest: /opt/bench/l1.conf, content: "limit1 4096\n", mode: "0644"}
    - copy: {dest: /opt/bench/l2.conf, content: "limit2 4096\n", mode: "0644"}
    - systemd: {name: ssh, state: started, enabled: true}
    - systemd: {name: systemd-journald, state: started}
    - command: {cmd: touch /opt/bench/done0, creates: /opt/bench/done0}
    - command: {cmd: touch /opt/bench/done1, creates: /opt/bench/done1}
    - command: {cmd: touch /opt/bench/done2, creates: /opt/bench/done2}
    - command: {cmd: touch /opt/bench/done3, creates: /opt/bench/done3}
