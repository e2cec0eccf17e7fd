# Upgrades an etcd cluster from 3.6 to 3.7: one member at a time, leader last.
#
#   rappel plan etcd-upgrade-3.6-to-3.7.yml -i INVENTORY -e etcd_archive=/path/to/etcd-v3.7.4-linux-amd64.tar.gz
#   rappel run plan-….json
#
# Every member must run 3.6.11 or later, and the target must be 3.7.4 or later: older versions fail to start on log
# entries written by 3.5 members.
#
# To change one member first, add --stop-after 1 to `run`. After that pause or an interruption, use `rappel resume`.
# To roll back, during or after the change, run etcd-downgrade-3.7-to-3.6.yml.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/upgrade.md

- import_playbook: etcd/change-version.yml
  vars:
    etcd_from: "3.6"
    etcd_to: "3.7"
    etcd_way_back: etcd-downgrade-3.7-to-3.6.yml
