# Looks at an etcd cluster and changes nothing.
#
#   rappel run etcd-health.yml -i INVENTORY --yes
#
# Where a host cannot be reached, whether the others still serve is told with -l 'etcd:!HOST'.
#
# How to reach the members is read from their own configuration. Variables such as etcd_unit or etcd_start_deadline are
# explained in an example inventory: rappel playbooks --copy etcd-tls.yml

- name: Health
  hosts: etcd
  become: true
  tasks:
    - name: Check the cluster health
      etcd.health:
      run_once: true
      register: health

    - name: What was found
      debug:
        msg: >-
          {{health.members}} members, {{health.oldest}} to {{health.newest}},
          leader {{health.leader}}, {{health.keys}} keys
      run_once: true

    - name: What is under way
      debug:
        msg: >-
          a downgrade is enabled; to go on: the playbook that began it; to give it up:
          etcd-downgrade-cancel.yml from 3.7, etcd-back-to-3.6.yml from 3.6,
          and from 3.5, before any member is restarted: etcdctl downgrade cancel, with an etcdctl of 3.6 or later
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

    - name: Find certificates that run out within 30 days
      etcd.certificates:
      register: certificates

    - name: Which certificates run out
      debug:
        msg: "{{certificates.ending}}; new ones: etcd-renew-certificates.yml"
      when: certificates.ending != ''

    - name: Does every member run what is on its disk
      etcd.start:
        read_only: true
      register: member

    - name: What waits for a restart
      debug:
        msg: >-
          its program or configuration on the disk is not the one that it runs: etcd-rolling-restart.yml restarts it
      when: member.fresh == false && member.pid != 0 && member.hindrance == ''

    - name: What must not be restarted
      debug:
        msg: "do not restart it: {{member.hindrance}}"
      when: member.pid != 0 && member.hindrance != ''
