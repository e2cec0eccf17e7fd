# Checks that nothing blocks the version change, and registers `step`: `step.left` members have yet to change.

- name: Run the preflight checks
  etcd.preflight:
    from: "{{etcd_from}}"
    to: "{{etcd_step_version}}"
    archive: "{{etcd_archive}}"
    allow_learners: "{{etcd_allow_learners}}"
    allow_packaged: "{{etcd_allow_packaged}}"
    any_patch: "{{etcd_any_patch}}"
  run_once: true
  register: step

- name: No version change needed
  debug:
    msg: all members already run {{step.version}}
  run_once: true
  when: step.left == 0
