# Another name for etcd-back-to-3.7: rolls an etcd cluster back from 3.6 to 3.7, during or after a downgrade.
#
#   rappel run etcd-downgrade-cancel.yml -i INVENTORY
#
# Manual: guides/downgrade.md

- import_playbook: etcd-back-to-3.7.yml
