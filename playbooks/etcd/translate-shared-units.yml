# With etcd_allow_shared, other units must be able to start with the new binary at their next restart. Needs `binary`.

- name: Translate the configuration of units sharing the binary
  etcd.config:
    unit: "{{item}}"
    from: "{{etcd_from}}"
    to: "{{etcd_step_version}}"
  loop: "{{binary.shared}}"
