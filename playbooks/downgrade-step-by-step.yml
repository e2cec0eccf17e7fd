# Downgrades etcd from 3.7 to 3.6 with basic tasks: an example to copy when you write your own playbook.
#
#   rappel run downgrade-step-by-step.yml -i INVENTORY -e etcd_archive=/path/to/etcd-v3.6.14-linux-amd64.tar.gz
#
# No task here checks the quorum or picks an order. Rappel does that for every playbook: it stops a member only when the
# cluster can spare it, the leader last, and waits until it is back. If a task fails, that host is rolled back.
# After an interruption, use `rappel resume`. To go back to 3.7: etcd-back-to-3.7.yml.
#
# In production prefer etcd-downgrade-3.7-to-3.6.yml, which checks much more beforehand and also handles static pods.
#
# Manual: guides/own-playbook.md

- name: Prepare
  hosts: etcd
  become: true
  vars: &rollback
    etcd_way_back: etcd-back-to-3.7.yml # offered when a run stops in this play
  tasks:
    - name: Look for a member that an interrupted run left stopped
      etcd.start: {read_only: true}
      register: found

    - name: Start it
      etcd.start:
      when: found.pid == 0

    - name: Check the cluster health
      etcd.health:
      run_once: true
      register: health

    # Uploads and verifies the release now, so that each member is down only for a rename.
    - name: Stage the 3.6 binaries
      etcd.binary: {version: "3.6", archive: "{{etcd_archive}}", stage: true}

    - name: Take a snapshot
      etcd.snapshot: {folder: backups}
      run_once: true
      when: health.newest.minor > 6

    # Converts the data to the 3.6 format; until then 3.6 cannot start on it.
    - name: Enable the downgrade
      etcd.downgrade: {target: "3.6", state: enabled}
      run_once: true

- name: Replace one member at a time
  hosts: etcd
  become: true
  vars: *rollback
  strategy:
    serial: 1
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  defaults:
    etcd_unit: etcd
    etcd_before_member: ""
    etcd_after_member: ""
  tasks:
    # Most tasks describe a state and do nothing the second time. A stop and a restart need a condition for that.
    - name: Read the running version
      etcd.start: {read_only: true}
      register: member

    - name: Translate the configuration
      etcd.config: {from: "3.7", to: "3.6"}

    - name: Stop the member
      etcd.stop:
      when: "!member.version.startsWith('3.6.')"

    - name: Replace the binary
      etcd.binary: {version: "3.6", archive: "{{etcd_archive}}"}

    - name: Restart the member
      systemd: {name: "{{etcd_unit}}", state: restarted}
      when: "!member.version.startsWith('3.6.')"

- name: Verify
  hosts: etcd
  become: true
  vars: *rollback
  tasks:
    - name: Wait until the downgrade has finished
      etcd.downgrade: {target: "3.6", state: finished}
      run_once: true

    - name: Verify versions, members and data
      etcd.verify: {version: "3.6", members: "{{health.ids}}", revision: "{{health.revision}}"}
      run_once: true
