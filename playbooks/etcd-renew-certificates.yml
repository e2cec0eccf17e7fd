# Installs new certificates and keys, one member at a time. They are read from a local directory with one subdirectory
# per host, in which files have the same names as on the host. etcd-issue-certificates.yml can write it.
#
#   rappel plan etcd-renew-certificates.yml -i INVENTORY -e etcd_certificates=certificates
#
# No restart is needed: etcd reloads certificates automatically. To rotate the CA, add its certificate under the name of
# the members' trusted-ca-file and run this playbook once per step; each plan shows which step is next:
#   1. all members trust both CAs; this restarts them, leader last
#   2. the members get the new certificates; clients must trust the new CA by then
#   3. -e etcd_drop_old_authority=true removes the old CA; clients need certificates from the new CA by then
# An expired CA is replaced in a single run. All members restart at the same time, which causes a short outage.
# -e etcd_replace_ca_at_once=true does the same for a valid CA, as when certificates have expired and its key is lost.
#
# On a kubeadm node, apiserver-etcd-client and healthcheck-client are renewed too, and the API server is restarted when
# the CA changes.
#
# The old files are kept on each host as .NAME.rappel-before. To roll back, run this playbook with a directory of those
# files.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/certificates.md

- name: Before
  hosts: etcd
  become: true
  defaults: &defaults # the inventory or -e can override these
    etcd_certificates: certificates
    etcd_drop_old_authority: false
    etcd_before_member: ""
    etcd_after_member: ""
  tasks:
    - name: Check the new certificates
      etcd.renewal_preflight:
        folder: "{{etcd_certificates}}"
        drop_old_authority: "{{etcd_drop_old_authority}}"
      run_once: true
      register: renewal

    - name: Check the cluster health
      etcd.health:
      run_once: true
      register: health
      when: renewal.restarts # expired certificates are renewed even if the cluster is unhealthy

    - name: Compare the members' data
      etcd.compare:
        optional: true # members with expired certificates cannot be queried
      run_once: true
      when: renewal.step != 'none'

    - name: Find the leader
      etcd.member:
        must_answer: false

- name: Renew
  hosts: etcd
  become: true
  defaults: *defaults
  strategy:
    serial: 1
    last: etcd.is_leader
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  tasks:
    - name: Put the new files there
      etcd.certificate_files:
        folder: "{{etcd_certificates}}"
        step: "{{renewal.step}}"
        verify: "{{renewal.working}}"

    - name: Check whether a restart is needed
      etcd.start:
        read_only: true
      register: member
      when: renewal.restarts

    - name: Check that the cluster can spare the member
      assert:
        that: health.voters != 2
        fail_msg: >-
          the cluster has two voting members and needs both for a quorum: add a third member first, or remove one
      when: renewal.restarts && member.fresh == false

    - name: Transfer leadership
      etcd.leader:
      when: renewal.restarts && member.fresh == false

    - name: Restart the member
      etcd.start:
        alarms: "{{health.alarms}}"
      when: renewal.restarts

    - name: Restart the Kubernetes API server
      kubernetes.restart:
      when: renewal.restarts

- name: After
  hosts: etcd
  become: true
  defaults: *defaults
  tasks:
    - name: Restart all members with the new CA
      etcd.expired_ca_restart:
        restart: changed
      when: renewal.step == 'replace'

    - name: Start the stopped members
      etcd.expired_ca_restart:
        restart: none
      when: renewal.step == 'certificates' && renewal.expired

    - name: Check the cluster health
      etcd.health:
        timeout: 60s
        count_keys: false
      run_once: true
      when: renewal.excluded == ''

    - name: Check the quorum # the hosts that are left out may be down
      etcd.health:
        timeout: 60s
        count_keys: false
        quorum: true
        remote_members: true
      run_once: true
      when: renewal.excluded != ''

    - name: Hosts left out
      debug:
        msg: "not renewed: {{renewal.excluded}}"
      run_once: true
      when: renewal.excluded != ''

    - name: Restart the Kubernetes API servers
      kubernetes.restart:
      when: renewal.step == 'replace'

    - name: Next step
      debug:
        msg: "{{renewal.next}}"
      run_once: true
      when: renewal.next != ''

    - name: No renewal needed
      debug:
        msg: the members already have the certificates in {{etcd_certificates}}
      run_once: true
      when: renewal.step == 'none' && renewal.next == ''
