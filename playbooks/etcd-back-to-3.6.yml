# Rolls an etcd cluster back from 3.5 to 3.6, during or after a downgrade: one member at a time, leader last. Members
# that are down go first, and together if the quorum is lost.
#
#   rappel run etcd-back-to-3.6.yml -i INVENTORY
#
# To change one member first, add --stop-after 1 to `run`. After that pause or an interruption, use `rappel resume`.
#
# Each member returns to its previous binary, which was kept next to the new one. If it is missing, for example after a
# manual installation, pass the archive: -e etcd_old_archive=/path/to/etcd-v3.6.14-linux-amd64.tar.gz
#
# The original configuration is restored. If it was edited since, it is translated instead and may lack options that 3.5
# does not support; the run prints the path of the original, such as /etc/etcd/.etcd.conf.yml.rappel-3.6.
#
# If a host is permanently lost, remove its member (etcdctl member remove) and exclude the host with -l 'etcd:!HOST'.
# Until then no other member is restarted, because one more failure could cost the quorum. If only two members remain,
# add a third first.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/downgrade.md

- import_playbook: etcd/put-back.yml
  vars:
    etcd_from: "3.5"
    etcd_to: "3.6"
