# args: -e etcd_endpoint=http://127.0.0.1:2379 -e kubernetes_min_ready=1
- hosts: app
  vars:
    etcd_endpoints: 6
    kubernetes_max_ready: 3
  tasks:
    - debug:
        msg: "{{etcd_endpoints}}"
