# Removes what earlier changes of etcd left on the hosts: programs of other versions beside the installed ones, staged
# releases, copies of the configuration and certificates of before, data that a restore has replaced. The plan lists each
# with its size. The ways back need them: clean up once the change is there to stay.
#
#   rappel plan etcd-clean-up.yml -i INVENTORY
#
# How to reach the members is read from their own configuration. Variables such as etcd_unit are
# explained in an example inventory: rappel playbooks --copy etcd-tls.yml

- name: Clean up
  hosts: etcd
  become: true
  tasks:
    - name: Check the cluster health
      etcd.health:
        spare_hosts: true # the host of a removed member still has its data
      run_once: true
      register: health

    - name: No change of version is under way
      assert:
        that: health.oldest == health.newest && !health.downgrade
        fail_msg: members run several versions, or a downgrade is enabled; finish that first, or give it up
      run_once: true

    - name: Remove what earlier changes left
      etcd.clean_up:
