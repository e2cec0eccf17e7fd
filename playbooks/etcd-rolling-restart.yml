# Restarts the members whose binary or configuration has changed since they started: one at a time, leader last.
# Configuration means the unit and its drop-ins, every file that the unit or a flag refers to, and the trusted CAs
# (trusted-ca-file, peer-trusted-ca-file). Renewed certificates and keys need no restart: etcd reloads them for each new
# connection.
#
#   rappel plan etcd-rolling-restart.yml -i INVENTORY
#
# With -e etcd_restart_all=true every member is restarted once, changed or not.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/restart.md

- name: Before
  hosts: etcd
  become: true
  tasks:
    - name: Check the cluster health
      etcd.health:
        allow_alarms: true # the restart may be the fix, for example to apply a larger quota
      run_once: true
      register: health

    - name: Find the leader
      etcd.member:

- name: Roll
  hosts: etcd
  become: true
  defaults: {etcd_before_member: "", etcd_after_member: ""}
  strategy:
    serial: 1
    last: etcd.is_leader
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  vars:
    etcd_restart_all: false
  tasks:
    - name: Check whether a restart is needed
      etcd.start:
        read_only: true
      register: member

    - name: Check that the cluster can spare the member
      assert:
        that: health.voters != 2
        fail_msg: >-
          the cluster has two voting members and needs both for a quorum: add a third member first, or remove one
      when: etcd_restart_all || !member.fresh

    - name: Compare the members' data
      etcd.compare:
      when: etcd_restart_all || !member.fresh

    - name: Transfer leadership
      etcd.leader:
      when: etcd_restart_all || !member.fresh

    - name: Restart the member
      etcd.start:
        always: "{{etcd_restart_all}}"
        alarms: "{{health.alarms}}"

- name: After
  hosts: etcd
  become: true
  vars:
    etcd_restart_all: false
  tasks:
    - name: No restart needed
      debug:
        msg: running with the binary and configuration on disk; to restart anyway, add -e etcd_restart_all=true
      when: "!etcd_restart_all && member.fresh"

    - name: Check the cluster health
      etcd.health:
        timeout: 60s
        allow_alarms: true
      run_once: true
