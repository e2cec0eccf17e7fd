# Checks that the target is a release of etcd_to, and that any Patroni on the hosts can use it.

- name: Check the target version
  assert:
    that: version(etcd_step_version).minor == version(etcd_to).minor
    fail_msg: this playbook installs {{etcd_to}}; omit etcd_target, or set it to a {{etcd_to}} patch release
  run_once: true

- name: Check Patroni's etcd API
  patroni.supports_etcd:
    from: "{{etcd_from}}"
    to: "{{etcd_to}}"
