# Updates the packages on the etcd hosts and reboots those that need it: one host at a time, leader last. Right before
# each reboot Rappel checks that the cluster can spare the member, and it moves on only once the member serves again.
# If the hosts also run Patroni, its primary goes last of all and switches over first.
#
#   rappel plan etcd-reboot-hosts.yml -i INVENTORY
#
# -e etcd_reboot_only_if_needed=false reboots every host; -e etcd_update_packages=false skips the package update. If
# etcd was installed from a package, it is updated too, unless the package is held (`apt-mark hold` or equivalent).
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_quorum_timeout: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/restart.md

- name: Before
  hosts: etcd
  become: true
  tasks:
    - name: Check the cluster health
      etcd.health:
      run_once: true
      register: health

    - name: Check that the cluster can spare a member
      assert:
        that: health.voters != 2
        fail_msg: >-
          the cluster has two voting members and needs both for a quorum: add a third member first, or remove one
      run_once: true

    - name: Compare the members' data
      etcd.compare:
      run_once: true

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
    etcd_update_packages: true
    etcd_reboot_only_if_needed: true
  tasks:
    # A package update may restart its service, which could be etcd.
    - name: Check the cluster health
      etcd.health:
        timeout: 20s
      when: etcd_update_packages

    - name: Update the packages
      package:
        name: "*"
        state: latest
        update_cache: true
        lock_timeout: 600
      when: etcd_update_packages

    - name: Reboot the host
      etcd.reboot:
        only_if_needed: "{{etcd_reboot_only_if_needed}}"
        reboot_timeout: 1800

- name: After
  hosts: etcd
  become: true
  tasks:
    - name: Check the cluster health
      etcd.health:
        timeout: 60s
      run_once: true
