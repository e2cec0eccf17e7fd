# Downgrades an etcd cluster from 3.7 to 3.6: one member at a time, leader last.
#
#   rappel plan etcd-downgrade-3.7-to-3.6.yml -i INVENTORY -e etcd_archive=/path/to/etcd-v3.6.14-linux-amd64.tar.gz
#   rappel run plan-….json
#
# To change one member first, add --stop-after 1 to `run`. After that pause or an interruption, use `rappel resume`.
# To roll back, during or after the change, run etcd-back-to-3.7.yml.
#
# The steps of https://etcd.io/docs/v3.7/downgrades/downgrade_3_7/, and their tasks:
#   1.     Check the requirements               etcd/preflight.yml, Check the cluster health
#   2.     Download a snapshot                  Take a snapshot
#   3, 4.  Validate and enable the downgrade    Enable the downgrade
#   5, 6.  Stop a member, restart it with 3.6   Translate the configuration, Replace the binary, Restart the member
#   7.     Repeat for the others, and check     serial: 1, Finish the downgrade, Verify the cluster
#
# Manual: guides/downgrade.md

- name: Before
  hosts: etcd
  become: true
  vars: &versions {etcd_from: "3.7", etcd_to: "3.6", etcd_way_back: etcd-back-to-3.7.yml}
  defaults: &defaults # the inventory or -e can override these
    etcd_target: "{{etcd_to}}"
    etcd_step_version: "{{etcd_target}}"
    etcd_archive: "" # required, except for static pods and containers: etcd_target or etcd_image selects their image
    etcd_image_archive: ""
    etcd_backups: backups
    etcd_allow_learners: false # true: change learners too
    etcd_allow_packaged: false # true: also replace binaries owned by a package that is not held
    etcd_any_patch: false # true: accept patch releases with known bugs in this step; for testing
    etcd_before_member: ""
    etcd_after_member: ""
  if_stopped: |-
    no member was restarted; a downgrade that has been enabled stays so until it is finished or rolled back
  tasks:
    - import_tasks: etcd/check-target.yml
    - import_tasks: etcd/preflight.yml

    - name: Check the cluster health
      etcd.health:
      run_once: true
      register: health

    - import_tasks: etcd/prepare-roll.yml # compares the members' data, and uploads the binaries

    - name: Take a snapshot
      etcd.snapshot: {folder: "{{etcd_backups}}", keep: 5, compare: false}
      run_once: true
      when: step.left > 0

    # Converts the data to the 3.6 format; until then 3.6 cannot start on it.
    - name: Enable the downgrade
      etcd.downgrade: {target: "{{etcd_to}}", state: enabled}
      run_once: true
      when: health.newest.minor > version(etcd_to).minor

    - name: Find the leader
      etcd.member:

- name: Roll
  hosts: etcd
  become: true
  vars: *versions
  defaults: *defaults
  strategy:
    serial: 1
    last: etcd.is_leader
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  if_stopped: |-
    the cluster can run with mixed versions in the meantime, and a downgrade stays enabled
  tasks:
    - name: Translate the configuration
      etcd.config: {from: "{{etcd_from}}", to: "{{etcd_step_version}}"}

    - import_tasks: etcd/translate-shared-units.yml

    - name: Replace the binary
      etcd.binary:
        version: "{{etcd_step_version}}"
        archive: "{{etcd_archive}}"
        image_archive: "{{etcd_image_archive}}"
      register: replacement

    - import_tasks: etcd/transfer-leadership.yml

    # Stops the member once the cluster can spare it, starts it, and waits until it has caught up.
    - name: Restart the member
      etcd.start: {alarms: ""} # tolerate no alarms: there were none at the start

- name: After
  hosts: etcd
  become: true
  vars: *versions
  defaults: *defaults
  tasks:
    - name: Finish the downgrade
      etcd.downgrade: {target: "{{etcd_to}}", state: finished}
      run_once: true

    - import_tasks: etcd/remind-to-pin-image.yml

    - name: Verify the cluster
      etcd.verify:
        version: "{{etcd_step_version}}"
        members: "{{health.ids}}"
        revision: "{{health.revision}}"
        keys: "{{health.keys}}"
      run_once: true
