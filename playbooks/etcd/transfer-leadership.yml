# Moves the leadership away from a member that is about to be restarted.

- name: Check whether a restart is needed
  etcd.start:
    read_only: true
  register: member

- name: Transfer leadership
  etcd.leader:
    to_version: "{{etcd_step_version}}"
  when: member.fresh == false
