# Takes the members out of service that accept an empty password, as far as the quorum allows.

- name: Stop a member that accepts an empty password
  etcd.stop_exposed:
  delegate_to: "{{item}}"
  loop: "{{auth.hosts}}"
