# Stages the release, so that the downgrade's time does not include its upload.
- hosts: etcd
  become: true
  tasks:
    - etcd.binary: {version: 3.6.18, archive: "{{etcd_archive}}", stage: true}
