# Another name for etcd-back-to-3.7: rolls an etcd cluster back from 3.6 to 3.7, during or after a downgrade.
#
#   rappel run etcd-downgrade-cancel.yml -i INVENTORY

- import_playbook: etcd/put-back.yml
  vars:
    etcd_from: "3.6"
    etcd_to: "3.7"
