# Defragments etcd's databases to release unused disk space: one member at a time, leader last. A member serves no
# requests while it is defragmented, so the cluster must be able to spare it. Members with less unused space than
# etcd_defrag_gain (100MB) are skipped unless their database is close to its quota. Learners cannot be defragmented.
#
#   rappel plan etcd-defrag.yml -i INVENTORY
#
# If the NOSPACE alarm is active, the history is compacted first (keeping etcd_keep_revisions revisions) and the alarm
# is disarmed at the end, so the cluster accepts writes again. -e etcd_compact=true compacts even without an alarm.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_defrag_timeout: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/defrag.md

- name: Before
  hosts: etcd
  become: true
  defaults: # the inventory or -e can override these
    etcd_keep_revisions: 0
    etcd_compact: false
  tasks:
    - name: Check the cluster health
      etcd.health:
        allow_alarms: true
      run_once: true
      register: health

    - name: Check that the cluster can spare a member
      assert:
        that: health.voters != 2
        fail_msg: >-
          the cluster has two voting members and needs both for a quorum: add a third member first, or remove one
      run_once: true

    - name: Compare the databases with their quota
      etcd.quota:
      run_once: true
      register: quota

    - name: A database is close to its quota
      debug:
        msg: "{{quota.voters}}"
      run_once: true
      when: quota.voters != '' && !etcd_compact && !health.alarms.contains('NOSPACE')

    - name: A learner's database is close to its quota
      debug:
        msg: "{{quota.learners}}"
      run_once: true
      when: quota.learners != ''

    - name: Compare the members' data
      etcd.compare:
      run_once: true
      when: etcd_compact || health.alarms.contains('NOSPACE')

    - name: Compact the history
      etcd.compaction:
        keep: "{{etcd_keep_revisions}}"
      run_once: true
      when: etcd_compact || health.alarms.contains('NOSPACE')

    - name: Find the leader
      etcd.member:

- name: Roll
  hosts: etcd
  become: true
  strategy:
    serial: 1
    last: etcd.is_leader
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  defaults:
    etcd_compact: false
    etcd_before_member: ""
    etcd_after_member: ""
  tasks:
    - name: Check whether defragmenting is needed
      etcd.defrag:
        read_only: true
        on_alarm: "{{health.nospace}}"
      register: database

    - name: Compare the members' data
      etcd.compare:
      when: database.due

    - name: Defragment the database
      etcd.defrag:
        always: "{{etcd_compact}}"
        on_alarm: "{{health.nospace}}" # an alarm that is raised during the run adds no member to the plan

- name: After
  hosts: etcd
  become: true
  tasks:
    - name: Disarm the NOSPACE alarm
      etcd.space_alarm:
      run_once: true

    - name: Check the cluster health
      etcd.health:
        timeout: 60s
      run_once: true
