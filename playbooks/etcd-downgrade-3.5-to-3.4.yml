# Downgrades an etcd cluster from 3.5 to 3.4: one member at a time, leader last.
#
#   rappel plan etcd-downgrade-3.5-to-3.4.yml -i INVENTORY -e etcd_archive=/path/to/etcd-v3.4.45-linux-amd64.tar.gz
#   rappel run plan-….json
#
# Disable authentication, or keep it on with -e etcd_keep_authentication=true. Nobody may set a password meanwhile: 3.4
# would store an empty one.
#
# etcd 3.4 starts on 3.5 data only with the option next-cluster-version-compatible, which is added to the unit as a
# drop-in. DO NOT REMOVE IT: without it a member cannot restart until it has written its own raft snapshot, which can
# take weeks.
#
# If the cluster ran 3.6 before, see etcd-downgrade-3.6-to-3.5.yml for when it is safe to continue to 3.4.
#
# After an interruption, run the playbook again: it does only the remaining work. To roll back, during or after the
# change, run etcd-back-to-3.5.yml.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml

- import_playbook: etcd/change-version.yml
  vars:
    etcd_from: "3.5"
    etcd_to: "3.4"
    etcd_way_back: etcd-back-to-3.5.yml
