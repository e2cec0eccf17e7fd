# Moves each member that has an etcd_address in the inventory to that address, one at a time, leader last.
#
#   rappel plan etcd-change-address.yml -i INVENTORY
#
# Add the new address to the host first, and remove the old one afterwards. A member with separate addresses for peers
# and clients also needs etcd_client_address. With TLS, first run etcd-issue-certificates.yml and
# etcd-renew-certificates.yml. The other members are restarted too if their initial-cluster names the old address.
#
# To move a member back, run this playbook with its old address.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/change-address.md

- name: Before
  hosts: etcd
  become: true
  defaults: &defaults # the inventory or -e can override these
    etcd_before_restore: false # true: the quorum is lost, so only write the options, for etcd-restore.yml
  tasks:
    - name: Check the addresses, certificates and clients
      etcd.address_plan:
      register: move

    - name: Find the leader
      etcd.member:
        must_answer: false

- name: Members that are down
  hosts: etcd
  become: true
  defaults: {etcd_before_member: "", etcd_after_member: ""}
  strategy:
    serial: 1
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  tasks:
    - when: move.down
      block:
        - &options
          name: Set the new addresses
          etcd.options:
            options: "{{move.options}}"
            peer_urls: "{{move.peer_urls}}"
            why: new address

        - &restart
          name: Restart the member
          etcd.start:
            peer_urls: "{{move.peer_urls}}"
            after_repair: "{{move.after_repair}}"
          when: move.restarts

- name: Move
  hosts: etcd
  become: true
  defaults: {etcd_before_member: "", etcd_after_member: ""}
  strategy:
    serial: 1
    last: move.after_repair # the leader goes last in any case
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  tasks:
    - when: move.restarts && !move.down
      block:
        - *options

        - name: Compare the members' data
          etcd.compare:

        - *restart

- name: After
  hosts: etcd
  become: true
  defaults: *defaults
  tasks:
    - name: Check the cluster health
      etcd.health:
        timeout: 60s
      run_once: true
      when: "!etcd_before_restore"

    - name: Next step
      debug:
        msg: >-
          restore the cluster with etcd-restore.yml -e etcd_snapshot=FILE; a single member needs no restore: start it,
          and run this playbook again without etcd_before_restore
      run_once: true
      when: etcd_before_restore
