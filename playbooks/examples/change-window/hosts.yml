# Silences alerts and drains a load balancer around each etcd member's restart. Edit this file, and add it to your
# inventory:
#
#   rappel plan etcd-downgrade-3.7-to-3.6 -i INVENTORY -i change-window/hosts.yml -e etcd_archive=FILE
all:
  hosts:
    # Replace the addresses with your own, and `ops` with a user who has sudo access.
    lb1: {ansible_host: 192.0.2.21, ansible_user: ops}
    monitor1: {ansible_host: 192.0.2.22, ansible_user: ops}
  children:
    etcd:
      vars:
        etcd_before_member: change-window/before-member.yml
        etcd_after_member: change-window/after-member.yml

        alertmanager_host: monitor1
        alertmanager_url: http://127.0.0.1:9093 # as seen from that host
        # The label that identifies a member's alerts, and its value. etcd's own alerts about the whole cluster, such as
        # etcdMembersDown, have no such label and are not silenced; they wait three minutes or more before they fire.
        alert_label: instance
        alert_value: "{{inventory_hostname}}:2379"
        silence_duration: 1h # the silence expires by itself if the run is killed and never resumed

        haproxy_host: lb1
        # A command that passes its input to a `stats socket` with `level admin`.
        haproxy_cli: [socat, -t, "10", stdio, "unix-connect:/run/haproxy/admin.sock"]
        haproxy_server: etcd/{{inventory_hostname}} # BACKEND/SERVER
