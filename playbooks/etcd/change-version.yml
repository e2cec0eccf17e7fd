# Moves a cluster to an adjacent minor version or another patch release: one member at a time, leader last. The
# importing playbook sets etcd_from and etcd_to (the two minor versions) and etcd_way_back (the rollback playbook).

- name: Before
  hosts: etcd
  become: true
  defaults: # the inventory or -e can override these
    etcd_target: "{{etcd_to}}"
    etcd_step_version: "{{etcd_target}}" # the target of this step
    etcd_archive: "" # required for binaries; for static pods and containers, etcd_target or etcd_image selects the image
    etcd_image_archive: ""
    etcd_backups: backups
    etcd_allow_learners: false # true: change learners too
    etcd_allow_packaged: false # true: also replace binaries owned by a package that is not held
    etcd_any_patch: false # true: accept patch releases with known bugs in this step; for testing
  if_stopped: |-
    no member was restarted; a downgrade that has been enabled stays so until it is finished or rolled back
  tasks:
    - import_tasks: check-target.yml

    - name: Record the auth revision
      etcd.password_watch:
      run_once: true
      register: auth
      when: (version(etcd_from).minor == 4) != (version(etcd_to).minor == 4)

    - import_tasks: preflight.yml

    - name: Check the cluster health
      etcd.health:
      run_once: true
      register: health

    - import_tasks: prepare-roll.yml

    - name: Take a snapshot
      etcd.snapshot:
        folder: "{{etcd_backups}}"
        keep: 5
        compare: false # done above
      run_once: true
      when: step.left > 0

    - name: Protect later members' passwords
      etcd.raft_snapshot:
        version: "3.4"
      run_once: true
      when: version(etcd_to).minor == 4

    # Skipped for 3.4, whose members would crash on it.
    - name: Enable the downgrade
      etcd.downgrade:
        target: "{{etcd_to}}"
        state: enabled
      run_once: true
      when: version(etcd_to).minor >= 5 && health.newest.minor > version(etcd_to).minor

    - name: Find the leader
      etcd.member:

- name: Roll
  hosts: etcd
  become: true
  strategy:
    serial: 1
    last: etcd.is_leader
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  defaults:
    etcd_target: "{{etcd_to}}"
    etcd_step_version: "{{etcd_target}}"
    etcd_archive: ""
    etcd_image_archive: ""
    etcd_before_member: ""
    etcd_after_member: ""
  if_stopped: |-
    the cluster can run with mixed versions in the meantime, and any downgrade stays enabled
  tasks:
    - import_tasks: check-passwords.yml
      when: "!auth.skipped && auth.users"

    - name: Translate the configuration
      etcd.config:
        from: "{{etcd_from}}"
        to: "{{etcd_step_version}}"

    - import_tasks: translate-shared-units.yml

    - name: Replace the binary
      etcd.binary:
        version: "{{etcd_step_version}}"
        archive: "{{etcd_archive}}"
        image_archive: "{{etcd_image_archive}}"
      register: replacement

    - import_tasks: transfer-leadership.yml

    - block:
        - name: Restart the member
          etcd.start:
            alarms: "" # tolerate no alarms: there were none at the start
          register: restart
      always:
        - import_tasks: stop-exposed-members.yml
          when: [restart.failed, "!auth.skipped && auth.users"]

- name: After
  hosts: etcd
  become: true
  defaults:
    etcd_target: "{{etcd_to}}"
    etcd_step_version: "{{etcd_target}}"
  tasks:
    - run_once: true
      when: "!auth.skipped && auth.users"
      block:
        - import_tasks: check-passwords.yml

    - name: Finish the downgrade
      etcd.downgrade:
        target: "{{etcd_to}}"
        state: finished
      run_once: true
      when: version(etcd_to).minor >= 5 && version(etcd_from).minor > version(etcd_to).minor

    - import_tasks: remind-to-pin-image.yml

    - name: Verify the cluster
      etcd.verify:
        version: "{{etcd_step_version}}"
        members: "{{health.ids}}"
        revision: "{{health.revision}}"
        keys: "{{health.keys}}"
      run_once: true
