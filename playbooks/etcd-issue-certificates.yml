# Issues certificates for the members, for new hosts and for clients, into a local directory. Changes no host.
#
#   rappel run etcd-issue-certificates.yml -i INVENTORY
#
# The directory is `certificates`, or etcd_certificates. A CA is created beside it, in `certificates-ca`, unless
# etcd_ca_cert and etcd_ca_key name yours. Another run issues only what is missing, no longer covers its member's
# addresses, or expires soon. etcd-create.yml, etcd-enable-tls.yml, etcd-replace-member.yml and
# etcd-renew-certificates.yml install the files.
#
# Members that use TLS must trust the CA. To replace theirs, add -e etcd_rotate_ca=true, then run
# etcd-renew-certificates.yml. For a new CA in `certificates-ca`, rename that directory first, unless its CA has expired.
#
# Manual: guides/etcd-create.md

- name: Issue
  hosts: etcd
  become: true
  tasks:
    - name: Issue the certificates
      etcd.issue_certificates:
      run_once: true
