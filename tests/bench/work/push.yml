# One large file to every host.
- name: Push
  hosts: all
  become: true
  tasks:
    - copy: {src: "{{file}}", dest: /opt/bench/big.bin, mode: "0755"}
