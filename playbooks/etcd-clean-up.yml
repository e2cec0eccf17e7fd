# Removes the leftovers of earlier etcd changes from the hosts: binaries of other versions, staged releases, backups of
# configuration files and certificates, and data that a restore has staged. The plan lists each with its size. Rollbacks
# need these files, so clean up only once the change is final.
#
#   rappel plan etcd-clean-up.yml -i INVENTORY
#
# A member's former data, which a restore, a removal or a failed creation has moved aside, may hold the only copy of some
# writes. It is listed and kept, unless you add -e etcd_delete_old_data=true.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit: rappel playbooks --copy etcd-tls.yml
#
# Manual: reference/files.md

- name: Clean up
  hosts: etcd
  become: true
  tasks:
    - name: Check the cluster health
      etcd.health:
        spare_hosts: true # the host of a removed member still has its data
        remote_members: true # -l may select some of the hosts
      run_once: true
      register: health

    - name: Check that no version change is in progress
      assert:
        that: health.oldest == health.newest && !health.downgrade
        fail_msg: members run different versions, or a downgrade is enabled; finish or roll back that change first
      run_once: true

    - name: Remove leftovers of earlier changes
      etcd.clean_up:
