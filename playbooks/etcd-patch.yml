# Moves an etcd cluster to another patch release of its minor version, such as from 3.6.14 to 3.6.17: one member at a
# time, leader last.
#
#   rappel plan etcd-patch.yml -i INVENTORY -e etcd_archive=/path/to/etcd-v3.6.17-linux-amd64.tar.gz
#   rappel run plan-….json
#
# To change one member first, add --stop-after 1 to `run`. After that pause or an interruption, use `rappel resume`.
# To roll back, run this playbook with the archive of the previous patch release.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/upgrade.md

- name: Detect the minor version
  hosts: etcd
  become: true
  tasks:
    - name: Read the cluster's minor version
      etcd.health:
      run_once: true
      register: before

- import_playbook: etcd/change-version.yml
  vars:
    etcd_from: "{{before.minor}}"
    etcd_to: "{{before.minor}}"
    etcd_way_back: etcd-patch.yml with the archive of the previous patch release
