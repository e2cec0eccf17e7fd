# Gives the unused space of etcd's databases back to the disks: one member at a time, the leader last. A member answers
# nobody while its file is written anew, so the others must be able to do without it. Members with little unused space
# (less than etcd_defrag_gain, 100MB) are left alone, unless their file is close to its quota. Learners cannot be defragmented.
#
#   rappel plan etcd-defrag.yml -i INVENTORY
#
# A cluster that has run out of space (alarm NOSPACE) takes writes again afterwards: its history is given up first
# (etcd_keep_revisions says how many revisions stay), and the alarm is ended. -e etcd_compact=true compacts without an alarm.
#
# How to reach the members is read from their own configuration. Variables such as etcd_unit or etcd_defrag_timeout are
# explained in an example inventory: rappel playbooks --copy etcd-tls.yml

- name: Before
  hosts: etcd
  become: true
  defaults: # an inventory, or -e, may say otherwise
    etcd_keep_revisions: 0
    etcd_compact: false
  tasks:
    - name: Check the cluster health
      etcd.health:
        allow_alarms: true
      run_once: true
      register: health

    - name: The others can do without a member meanwhile
      assert:
        that: health.voters != 2
        fail_msg: >-
          the cluster has two members with a vote and needs both: add a third one first, or remove one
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

    - name: Give up old revisions
      etcd.compaction:
        keep: "{{etcd_keep_revisions}}"
      run_once: true
      when: etcd_compact || health.alarms.contains('NOSPACE')

    - name: Ask who leads
      etcd.member:

- name: Roll
  hosts: etcd
  become: true
  strategy:
    serial: 1
    last: etcd.is_leader
  defaults:
    etcd_compact: false
  tasks:
    - name: Give unused space back to the disk
      etcd.defrag:
        always: "{{etcd_compact}}"

- name: After
  hosts: etcd
  become: true
  tasks:
    - name: Take writes again
      etcd.space_alarm:
      run_once: true

    - name: Check the cluster health
      etcd.health:
        timeout: 60s
      run_once: true
