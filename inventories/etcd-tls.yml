# A three-member cluster with TLS. Replace the names and addresses with your own. Commented-out variables are optional.
etcd:
  hosts:
    etcd1: {ansible_host: 192.0.2.11}
    etcd2: {ansible_host: 192.0.2.12}
    etcd3: {ansible_host: 192.0.2.13}
  vars:
    # The SSH login user, who becomes root with sudo. Ports, keys and jump hosts come from your ~/.ssh/config.
    ansible_user: ops
    # ansible_ssh_private_key_file: ~/.ssh/id_ed25519
    # ansible_become_password: !secret …        # or prompt for it: rappel -K

    # The official release archive to install: a local file or an HTTPS URL. Only version changes need it.
    # etcd_archive: /srv/releases/etcd-v3.6.18-linux-amd64.tar.gz

    # The snapshot directory, on the machine that runs rappel.
    # etcd_backups: /var/backups/etcd

    # Endpoints and certificates are read from each member's configuration. Set these if the unit is not
    # named etcd, if the member's certificate is not valid for client authentication, or if authentication
    # is enabled. Paths are on the machine that runs rappel.
    # etcd_unit: etcd-main
    # etcd_endpoint: https://127.0.0.1:2379     # as seen from the member's own host
    # etcd_client_cacert: /etc/ssl/etcd/ca.pem
    # etcd_client_cert: /etc/ssl/etcd/client.pem
    # etcd_client_key: /etc/ssl/etcd/client-key.pem
    # etcd_auth_user: root                      # needs the root role
    # etcd_auth_password: !secret …             # or in a separate file: -e @secrets.yml

    # For large databases and slow disks. Each comment starts with the default.
    # etcd_start_deadline: 15m                  # 3m, or the unit's timeouts if longer: each for stopping and starting
    # etcd_quorum_timeout: 2m                   # 20s: to wait for another member to become healthy
    # etcd_snapshot_timeout: 30m                # 10m: to take a snapshot
    # etcd_hash_timeout: 30m                    # 10m: to compare the members' data
    # etcd_free_space: 1.2                      # 2.5: free disk space, as a multiple of the database size

    # Change the version of learners too.
    # etcd_allow_learners: true

    # Replace the binaries even if they belong to a package that is not held (apt-mark hold etcd-server).
    # The next package upgrade will overwrite them.
    # etcd_allow_packaged: true

    # For new members, with etcd-create.yml or etcd-replace-member.yml:
    # etcd_certificates: certificates           # their certificates, as certificates/HOST/FILE
    # etcd_join_timeout: 2h                     # 30m: to catch up with the leader
    # etcd_address: 10.0.0.14                   # the address for etcd, if the host has several
