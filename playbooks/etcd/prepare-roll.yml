# Makes the last checks and uploads the release, so that each member is down only for its restart. Needs `step` and
# `health`, and registers `binary`.

- name: Check Patroni's etcd authentication
  patroni.supports_etcd:
    from: "{{health.oldest}}"
    to: "{{step.version}}"
    authentication: "{{step.authentication}}"

- name: Stage the binaries
  etcd.binary:
    version: "{{etcd_step_version}}"
    archive: "{{etcd_archive}}"
    image_archive: "{{etcd_image_archive}}"
    stage: true
  register: binary

# Starts before the first task that can stall a member, and after the uploads, which would delay the probes.
- name: Monitor client availability
  etcd.availability:
    every: 200ms
  run_once: true
  when: step.left > 0

- name: Compare the members' data
  etcd.compare:
  run_once: true
  when: step.left > 0
