# Creates a cluster on hosts without etcd: the user, binaries, a hardened unit, the configuration and mutual TLS.
#
#   rappel run etcd-issue-certificates.yml -i INVENTORY
#   rappel run etcd-create.yml -i INVENTORY -e etcd_archive=etcd-v3.6.14-linux-amd64.tar.gz
#
# -e etcd_tls=false needs no certificates. -e '{etcd_options: {quota-backend-bytes: 8589934592}}' adds options. A member
# listens at its host's etcd_address, or else at ansible_host.
#
# It never bootstraps over or beside a cluster. After an interruption, use `rappel resume`; nothing is rolled back.
# If it fails before any write, correct the cause and run it again: the members' data is set aside.
#
# Manual: guides/etcd-create.md

- name: Create
  hosts: etcd
  become: true
  tasks:
    - name: Check the hosts
      etcd.create_preflight:
        archive: "{{etcd_archive}}"
      run_once: true
      register: creation

    - name: Stop the member of the failed creation
      etcd.create_reset:
        step: stop
        hosts: "{{creation.reset}}"
      when: creation.reset != ''

    - name: Confirm that nothing was written
      etcd.create_reset:
        step: check
        hosts: "{{creation.reset}}"
      when: creation.reset != ''

    - name: Set its data aside
      etcd.create_reset:
        step: set_aside
        hosts: "{{creation.reset}}"
      when: creation.reset != ''

    - name: Install the member
      etcd.install:
        archive: "{{etcd_archive}}"
        members: "{{creation.members}}"
        token: "{{creation.token}}"
      when: creation.needed

# A play of its own, so that no member starts unless all are installed.
- name: Start
  hosts: etcd
  become: true
  tasks:
    - name: Start the member
      etcd.bootstrap:
      when: creation.needed

- name: After
  hosts: etcd
  become: true
  defaults: # the inventory or -e can override these
    etcd_bin_dir: /usr/local/bin
    etcd_config_dir: /etc/etcd
  tasks:
    - name: Wait until the member serves
      etcd.first_quorum:
      when: creation.needed

    - name: Verify a write
      etcd.serving:
        write: true
      when: creation.needed

    - name: Check the cluster health
      etcd.health:
        timeout: 60s
      run_once: true

    - name: Next step
      debug:
        msg: clients connect to {{creation.endpoints}}
      run_once: true
      when: creation.needed

    # Only the hosts are known to have etcdctl and to reach the endpoints.
    - name: Try the cluster with TLS
      debug:
        msg: |-
          on any of its hosts:
          sudo {{etcd_bin_dir}}/etcdctl --endpoints='{{creation.endpoints}}' --cacert={{etcd_config_dir}}/pki/ca.pem --cert={{etcd_config_dir}}/pki/peer.pem --key={{etcd_config_dir}}/pki/peer-key.pem endpoint health
      run_once: true
      when: creation.needed && creation.endpoints.startsWith('https:')

    - name: Try the cluster without TLS
      debug:
        msg: |-
          on any of its hosts:
          {{etcd_bin_dir}}/etcdctl --endpoints='{{creation.endpoints}}' endpoint health
      run_once: true
      when: creation.needed && creation.endpoints.startsWith('http:')
