# Upgrades an etcd cluster from 3.5 to 3.6: one member at a time, leader last.
#
#   rappel plan etcd-upgrade-3.5-to-3.6.yml -i INVENTORY -e etcd_archive=/path/to/etcd-v3.6.17-linux-amd64.tar.gz
#   rappel run plan-….json
#
# Every member must run 3.5.32 or later: older versions can resurrect removed members or leave too many learners.
#
# To change one member first, add --stop-after 1 to `run`. After that pause or an interruption, use `rappel resume`.
# To roll back, during or after the change, run etcd-downgrade-3.6-to-3.5.yml.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/upgrade.md

- import_playbook: etcd/change-version.yml
  vars:
    etcd_from: "3.5"
    etcd_to: "3.6"
    etcd_way_back: etcd-downgrade-3.6-to-3.5.yml
