# Downgrades an etcd cluster from 3.6 to 3.5: one member at a time, leader last.
#
#   rappel plan etcd-downgrade-3.6-to-3.5.yml -i INVENTORY -e etcd_archive=/path/to/etcd-v3.5.33-linux-amd64.tar.gz
#   rappel run plan-….json
#
# To change one member first, add --stop-after 1 to `run`. After that pause or an interruption, use `rappel resume`.
# To roll back, during or after the change, run etcd-back-to-3.6.yml.
#
# Before continuing to 3.4, wait until every member has written a raft snapshot (a newer *.snap in member/snap, after
# the next 10000 writes). Until then a lagging member could receive 3.6 log entries, which crash 3.4.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/downgrade.md

- import_playbook: etcd/change-version.yml
  vars:
    etcd_from: "3.6"
    etcd_to: "3.5"
    etcd_way_back: etcd-back-to-3.6.yml
