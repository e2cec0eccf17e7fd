# The member is a FakeEtcdMember. Where it cannot be discovered, the cache is less complete, but the build succeeds.
- name: etcd
  hosts: member
  tasks:
    - block:
        - etcd.status:
          run_once: true
          register: status
        - etcd.health:
          run_once: true
          when: "status.healthy"
      rescue:
        - debug: {msg: the etcd training is incomplete}
