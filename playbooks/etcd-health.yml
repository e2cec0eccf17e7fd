# Reports the health of an etcd cluster. Changes nothing.
#
#   rappel run etcd-health.yml -i INVENTORY --yes
#
# If a host is unreachable, check the remaining members with -l 'etcd:!HOST'.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml

- name: Health
  hosts: etcd
  become: true
  tasks:
    - name: Check the cluster health
      etcd.health:
      run_once: true
      register: health

    - name: Cluster summary
      debug:
        msg: >-
          {{health.members}} members, {{health.oldest}} to {{health.newest}},
          leader {{health.leader}}, {{health.keys}} keys
      run_once: true

    - name: Downgrade in progress
      debug:
        msg: >-
          a downgrade is enabled; to continue: run the playbook that started it; to cancel:
          etcd-downgrade-cancel.yml from 3.7, etcd-back-to-3.6.yml from 3.6,
          and from 3.5, before any member is restarted: etcdctl downgrade cancel, with etcdctl 3.6 or later
      run_once: true
      when: health.downgrade

    - name: Compare the databases with their quota
      etcd.quota:
      run_once: true
      register: quota

    - name: A database is close to its quota
      debug:
        msg: "{{quota.voters}}"
      run_once: true
      when: quota.voters != ''

    - name: A learner's database is close to its quota
      debug:
        msg: "{{quota.learners}}"
      run_once: true
      when: quota.learners != ''

    - name: Find certificates that expire within 30 days
      etcd.certificates:
      register: certificates

    - name: Expiring certificates
      debug:
        msg: "{{certificates.ending}}; to renew: etcd-renew-certificates.yml"
      when: certificates.ending != ''

    - name: Check for pending restarts
      etcd.start:
        read_only: true
      register: member

    - name: Restart pending
      debug:
        msg: >-
          the binary or configuration has changed since the member started; to restart it: etcd-rolling-restart.yml
      when: member.fresh == false && member.pid != 0 && member.hindrance == ''

    - name: Unsafe to restart
      debug:
        msg: "do not restart it: {{member.hindrance}}"
      when: member.pid != 0 && member.hindrance != ''
