# Gives the members new certificates and keys, one member at a time. They come from a folder on this machine, which has a
# folder for each host; files are named as on the host. Rappel signs none.
#
#   rappel plan etcd-renew-certificates.yml -i INVENTORY -e etcd_certificates=certificates
#
# Nothing is restarted for that: etcd reads them again by itself. For another authority put its certificate there too,
# named as the members' trusted-ca-file, and run this several times; each plan says which step it is:
#   1. all members trust both authorities, and are restarted for that, the leader last
#   2. they get the new certificates; clients must trust the new authority by then
#   3. with -e etcd_drop_old_authority=true the old one goes; clients need certificates of the new one by then
# A CA that has already expired is replaced in one run. All members restart at the same time: a short outage.
#
# The old files stay on each host, as .NAME.rappel-before. The way back is the same playbook with a folder of them.
#
# How to reach the members is read from their own configuration. Variables such as etcd_unit or etcd_start_deadline are
# explained in an example inventory: rappel playbooks --copy etcd-tls.yml

- name: Before
  hosts: etcd
  become: true
  defaults: # an inventory, or -e, may say otherwise
    etcd_drop_old_authority: false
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
      when: renewal.restarts # certificates that have run out are renewed whatever else is wrong

    - name: Ask who leads
      etcd.member:
        must_answer: false

- name: Renew
  hosts: etcd
  become: true
  strategy:
    serial: 1
    last: etcd.is_leader
  tasks:
    - name: Put the new files there
      etcd.certificate_files:
        folder: "{{etcd_certificates}}"
        step: "{{renewal.step}}"
        verify: "{{renewal.working}}"

    - name: Does the member run what is on its disk
      etcd.start:
        read_only: true
      register: member
      when: renewal.restarts

    - name: The others can do without it meanwhile
      assert:
        that: health.voters != 2
        fail_msg: >-
          the cluster has two members with a vote and needs both: add a third one first, or remove one
      when: renewal.restarts && member.fresh == false

    - name: Let another member lead
      etcd.leader:
      when: renewal.restarts && member.fresh == false

    - name: Restart the member
      etcd.start:
        alarms: "{{health.alarms}}"
      when: renewal.restarts

- name: After
  hosts: etcd
  become: true
  tasks:
    - name: Restart all members with the new CA
      etcd.expired_ca_restart:
      when: renewal.step == 'replace'

    - name: Check the cluster health
      etcd.health:
        timeout: 60s
      run_once: true

    - name: What comes next
      debug:
        msg: "{{renewal.next}}"
      run_once: true
      when: renewal.next != ''
