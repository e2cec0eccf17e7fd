# Tunes an etcd cluster following etcd's tuning guide: https://etcd.io/docs/latest/tuning
#
#   rappel plan etcd-tune.yml -i INVENTORY
#
# tune=heartbeat  derives the heartbeat interval and election timeout from the slowest round trip between members. Suitable
#                 values are left unchanged; -e etcd_heartbeat=500 -e etcd_election=2500 sets them explicitly
# tune=disk       raises etcd's I/O and CPU priority and makes it the OOM killer's last choice, without a restart.
#                 -e '{etcd_priorities: {Nice: -5}}' sets the priorities explicitly; {} removes them. Skips static pods
# tune=options    sets your own options: -e '{etcd_options: {snapshot-count: 5000, quota-backend-bytes: 8589934592}}'
# tune=traffic    prioritizes outgoing peer traffic over client traffic. This helps when clients saturate the link, but
#                 disables multiqueue scheduling on the NIC, so it is opt-in. -e etcd_traffic=absent removes it
#
# All parts except traffic run by default; -e tune=heartbeat,disk selects a subset. Members whose options change are
# restarted, leader last. A large change of the timers takes two passes, so that old and new values stay compatible
# during the roll.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_measure_for: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/tune.md

- name: Before
  hosts: etcd
  become: true
  defaults: &defaults # the inventory or -e can override these
    tune: heartbeat,disk,options
    etcd_options: {}
    etcd_before_member: ""
    etcd_after_member: ""
  tasks:
    - name: Validate the tune variable
      assert:
        that: tune.matches('^((heartbeat|disk|options|traffic)(,|$))+$')
        fail_msg: "tune must be a comma-separated subset of heartbeat,disk,options,traffic, without spaces: got {{tune}}"
      run_once: true

    - name: Check the cluster health
      etcd.health:
        allow_alarms: true # a larger quota may be the fix
      run_once: true
      register: health

    - name: Measure network and disks
      etcd.measure:
      run_once: true
      register: measured

    - name: Measurement results
      debug:
        msg: "{{measured.verdict}}"
      run_once: true

    - name: Find the leader
      etcd.member:

- name: Tune
  hosts: etcd
  become: true
  strategy:
    serial: 1
    last: etcd.is_leader
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  defaults: *defaults
  tasks:
    - name: Set the heartbeat interval and election timeout
      etcd.options:
        options:
          heartbeat-interval: "{{measured.first_heartbeat}}"
          election-timeout: "{{measured.first_election}}"
        why: "{{measured.why}}"
      when: tune.contains('heartbeat')

    - name: Set the options
      etcd.options:
        options: "{{etcd_options}}"
      when: tune.contains('options')

    - name: Set the I/O, CPU and OOM priorities
      etcd.priority:
      when: tune.contains('disk')

    - name: Prioritize peer traffic
      etcd.traffic:
      when: tune.contains('traffic')

    - &fresh
      name: Check whether a restart is needed
      etcd.start:
        read_only: true
      register: member

    - &others
      name: Check that the cluster can spare the member
      assert:
        that: health.voters != 2
        fail_msg: >-
          the cluster has two voting members and needs both for a quorum: add a third member first, or remove one
      when: member.fresh == false

    - &compare
      name: Compare the members' data
      etcd.compare:
      when: member.fresh == false

    - &leader
      name: Transfer leadership
      etcd.leader:
      when: member.fresh == false

    - &restart
      name: Restart the member
      etcd.start:
        alarms: "{{health.alarms}}"

- name: Second pass
  hosts: etcd
  become: true
  strategy:
    serial: 1
    last: etcd.is_leader
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  defaults: *defaults
  tasks:
    - name: Set the heartbeat interval and election timeout
      etcd.options:
        options:
          heartbeat-interval: "{{measured.heartbeat}}"
          election-timeout: "{{measured.election}}"
        why: "{{measured.why}}"
      when: tune.contains('heartbeat')

    - *fresh
    - *others
    - *compare
    - *leader
    - *restart

- name: After
  hosts: etcd
  become: true
  tasks:
    - name: Check the cluster health
      etcd.health:
        timeout: 60s
        allow_alarms: true
      run_once: true
