# Changes the members of an etcd cluster: replaces a lost host, grows and shrinks the cluster, moves it to new hardware.
#
#   rappel plan etcd-replace-member.yml -i INVENTORY -e etcd_remove=etcd2 -e etcd_certificates=certificates
#   rappel run plan-….json
#
# Every host of the group etcd that runs no member yet becomes one. Its program, unit and options come from a healthy
# member; with TLS its certificates lie in a folder of its name, certificates/etcd4, in files named as its options name them.
#
# etcd_remove names the members that go, several apart by commas. One that is lost goes before the new one joins, one that
# still serves after that. Take its host out of the inventory afterwards, or the next run makes a new member there.
#
# How to reach the members is read from their own configuration. Variables such as etcd_unit or etcd_address are
# explained in an example inventory: rappel playbooks --copy etcd-tls.yml

- name: Before
  hosts: etcd
  become: true
  ignore_unreachable: true
  tasks:
    - name: Check that the cluster has a quorum
      etcd.health:
        quorum: true
        spare_hosts: true
        allow_alarms: true # room is made once all members are back: etcd-defrag.yml
      run_once: true

    - name: Remove the lost member
      etcd.lost_member:
      run_once: true

    - name: Ask who leads
      etcd.member:
        must_answer: false

- name: Join
  hosts: etcd
  become: true
  ignore_unreachable: true
  strategy:
    serial: 1
  if_stopped: |-
    a member that has begun to join has no vote yet, and the cluster does not depend on it
    to go on: run this playbook again; to give it up: -e etcd_remove=ITS_HOST
  tasks:
    - name: Make a member of each new host
      etcd.join:

- name: Leave
  hosts: etcd
  become: true
  ignore_unreachable: true
  strategy:
    serial: 1
    last: etcd.is_leader
  tasks:
    - name: Let the member go that is to leave
      etcd.leave:

- name: After
  hosts: etcd
  become: true
  ignore_unreachable: true
  tasks:
    - name: Check the cluster health
      etcd.health:
        timeout: 60s
        spare_hosts: true
        allow_alarms: true
      run_once: true
