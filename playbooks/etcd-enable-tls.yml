# Turns TLS on in a running cluster, one member at a time, leader last.
#
#   rappel run etcd-issue-certificates.yml -i INVENTORY
#   rappel run etcd-enable-tls.yml -i INVENTORY
#
# This encrypts the peer traffic, and offers TLS to clients on the same port beside plain HTTP. Each member is restarted
# twice. Once all clients use TLS and a client certificate, close plain HTTP with one more restart of each:
#
#   rappel run etcd-enable-tls.yml -i INVENTORY -e etcd_require_tls=true
#
# A cluster that has some TLS already is completed. The peer traffic cannot be turned back to plain HTTP.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/enable-tls.md

- name: Before
  hosts: etcd
  become: true
  tasks:
    - name: Check the members, certificates and clients
      etcd.tls_plan:
      register: tls

    - name: Check the cluster health
      etcd.health:
        quorum: true # a member that an interrupted run has left stopped is started again
      run_once: true

    - name: Find the leader
      etcd.member:
        must_answer: false

- name: Offer TLS
  hosts: etcd
  become: true
  defaults: {etcd_before_member: "", etcd_after_member: ""}
  strategy:
    serial: 1
    last: etcd.is_leader
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  tasks:
    - when: tls.offers
      block:
        - name: Install the certificates
          etcd.add_certificates: &files
            files: "{{tls.files}}"

        - name: Set the certificates, and listen for TLS clients
          etcd.options:
            options: "{{tls.offer}}"
            why: TLS beside plain HTTP

        - &compare
          name: Compare the members' data
          etcd.compare:

        - &restart
          name: Restart the member
          etcd.start:
            after_repair: "{{tls.after_repair}}"

- name: Encrypt the peer traffic
  hosts: etcd
  become: true
  defaults: {etcd_before_member: "", etcd_after_member: ""}
  strategy:
    serial: 1
    last: tls.after_repair # the leader goes last in any case
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  tasks:
    - when: tls.encrypts
      block:
        - name: Listen for peers on HTTPS
          etcd.options:
            options: "{{tls.encrypt_peers}}"
            peer_urls: "{{tls.peer_urls}}"
            why: TLS between peers

        - *compare

        - name: Restart the member, and update its peer URL
          etcd.start:
            peer_urls: "{{tls.peer_urls}}"
            after_repair: "{{tls.after_repair}}"

- name: Require TLS
  hosts: etcd
  become: true
  defaults: {etcd_before_member: "", etcd_after_member: ""}
  strategy:
    serial: 1
    last: etcd.is_leader
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  tasks:
    - when: tls.closes
      block:
        - name: Install the clients' CA
          etcd.add_certificates: *files
          when: "!tls.offers"

        - name: Close plain HTTP, and require client certificates
          etcd.options:
            options: "{{tls.require_tls}}"
            why: TLS only

        - *compare
        - *restart

- name: After
  hosts: etcd
  become: true
  tasks:
    - name: Check the cluster health
      etcd.health:
        timeout: 60s
      run_once: true

    - name: Collect the endpoints # all hosts have the same list
      set_fact:
        tls_endpoints: "{{tls.endpoints}}"
      run_once: true

    - name: Next step
      debug:
        msg: >-
          give each client ca.pem, client.pem and client-key.pem from the certificates' directory, and the endpoints
          {{tls_endpoints}}; then run this playbook with -e etcd_require_tls=true
      run_once: true
      when: tls_endpoints != ''
