# Changes the membership of an etcd cluster: replaces a lost host, grows or shrinks the cluster, or moves it to new
# hardware.
#
#   rappel plan etcd-replace-member.yml -i INVENTORY -e etcd_remove=etcd2 -e etcd_certificates=certificates
#   rappel run plan-….json
#
# Every host in the group etcd that has no member yet joins the cluster. Its binary, unit and options are copied from a
# healthy member. With TLS, put its certificates in a directory named after the host, such as certificates/etcd4, under
# the file names that its options use.
#
# etcd_remove is a comma-separated list of members to remove. A lost member is removed before the new one joins, a live
# member afterwards. Then delete its host from the inventory, or the next run creates a new member there.
#
# No member joins while the voters' data differs. A member whose data differs is removed first, if a majority of the
# voters agree by hash; its data is kept on its host. A CORRUPT alarm is disarmed once the rest agree. Then run this
# playbook without etcd_remove, and the host joins again.
#
# With kubeadm's static pods, a node that has lost its data rejoins with its own manifest. For a new node, the run prints
# the `kubeadm join` to run; then run this playbook again.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_address: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/replace-member.md

- name: Before
  hosts: etcd
  become: true
  ignore_unreachable: true
  tasks:
    - name: Check that the cluster has a quorum
      etcd.health:
        quorum: true
        spare_hosts: true
        allow_alarms: true # free up space once all members are back: etcd-defrag.yml
        allow_divergence: true
      run_once: true
      register: before

    - name: Stop a member that has formed its own cluster
      etcd.stray_member:

    - name: Remove the lost member
      etcd.lost_member:
      run_once: true

    - name: Remove the member whose data differs
      etcd.diverged_member:
      run_once: true

    - name: Disarm the CORRUPT alarm
      etcd.corrupt_alarm:
      run_once: true

    - name: Find the leader
      etcd.member:
        must_answer: false

- name: Join
  hosts: etcd
  become: true
  ignore_unreachable: true
  strategy:
    serial: 1
  if_stopped: |-
    a joining member has no vote until its promotion; etcd-health.yml shows whether it has been promoted
    to cancel the join, run this playbook with -e etcd_remove=ITS_HOST
  tasks:
    - name: Add each new host as a member
      etcd.join:

- name: Leave
  hosts: etcd
  become: true
  ignore_unreachable: true
  defaults:
    etcd_before_member: "" # etcd_after_member does not run, because the member does not return
  strategy:
    serial: 1
    last: etcd.is_leader
    before: "{{etcd_before_member}}"
  tasks:
    - name: Remove the departing member
      etcd.leave:

- name: After
  hosts: etcd
  become: true
  ignore_unreachable: true
  defaults:
    etcd_remove: ""
  tasks:
    - name: Check the cluster health
      etcd.health:
        timeout: 60s
        spare_hosts: true
        allow_alarms: true
      run_once: true
      register: after

    # In a plan, `after` is observed before any change, so it cannot decide this alone.
    - name: No membership change needed
      debug:
        msg: every host has a voting member, and etcd_remove is not set
      run_once: true
      when: >-
        (dyn(etcd_remove) == null || string(etcd_remove) == '')
        && before.voters == size(groups['etcd']) && after.ids == before.ids
