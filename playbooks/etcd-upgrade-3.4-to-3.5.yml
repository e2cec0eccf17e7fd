# Upgrades an etcd cluster from 3.4 to 3.5: one member at a time, leader last.
#
#   rappel plan etcd-upgrade-3.4-to-3.5.yml -i INVENTORY -e etcd_archive=/path/to/etcd-v3.5.37-linux-amd64.tar.gz
#   rappel run plan-….json
#
# Disable authentication, or keep it on with -e etcd_keep_authentication=true. Nobody may set a password meanwhile.
# There is no safe rollback to a version older than 3.4.32; that is the hazard etcd-old-patch.
#
# To change one member first, add --stop-after 1 to `run`. After that pause or an interruption, use `rappel resume`.
# To roll back, during or after the change, run etcd-downgrade-3.5-to-3.4.yml.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/upgrade.md

- import_playbook: etcd/change-version.yml
  vars:
    etcd_from: "3.4"
    etcd_to: "3.5"
    etcd_way_back: etcd-downgrade-3.5-to-3.4.yml
