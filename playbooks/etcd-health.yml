# Reports the health of an etcd cluster: a table of its members, then warnings and how to fix them. Changes nothing,
# and fails if the cluster is unhealthy or cannot be checked.
#
#   rappel run etcd-health.yml -i INVENTORY
#
# With --json, the same data is the result of the first task. Members whose host is unreachable or excluded with -l are
# queried at their client URLs. --metrics FILE writes it for Prometheus; see docs/guides/monitoring.md.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/monitoring.md

- name: Health
  hosts: etcd
  become: true
  ignore_unreachable: true
  tasks:
    - name: Cluster status
      etcd.status:
      run_once: true
      register: status

    - name: The cluster is unhealthy
      fail:
        msg: "{{status.error}}"
        help: "{{status.help}}"
      run_once: true
      when: "!status.healthy && status.state != 'unknown'"

    - name: The cluster's health is unknown
      fail:
        msg: "{{status.error}}"
        help: "{{status.help}}"
      run_once: true
      when: status.state == 'unknown'
