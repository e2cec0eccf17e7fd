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
    - name: Check the target version
      assert:
        that: version(etcd_step_version).minor == version(etcd_to).minor
        fail_msg: this playbook installs {{etcd_to}}; omit etcd_target, or set it to a {{etcd_to}} patch release
      run_once: true

    - name: Record the auth revision
      etcd.password_watch:
      run_once: true
      register: auth
      when: (version(etcd_from).minor == 4) != (version(etcd_to).minor == 4)

    - name: Check Patroni's etcd API
      patroni.supports_etcd:
        from: "{{etcd_from}}"
        to: "{{etcd_to}}"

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

    - name: Check the cluster health
      etcd.health:
      run_once: true
      register: health

    - name: Check Patroni's etcd authentication
      patroni.supports_etcd:
        from: "{{health.oldest}}"
        to: "{{step.version}}"
        authentication: true
      when: step.authentication

    - name: Compare the members' data
      etcd.compare:
      run_once: true
      when: step.left > 0

    - name: Stage the binaries
      etcd.binary:
        version: "{{etcd_step_version}}"
        archive: "{{etcd_archive}}"
        image_archive: "{{etcd_image_archive}}"
        stage: true
      register: binary

    # Starts after staging: the uploads share SSH connections with the probes and would delay them.
    - name: Monitor client availability
      etcd.availability:
        every: 200ms
      run_once: true
      when: step.left > 0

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
  defaults:
    etcd_target: "{{etcd_to}}"
    etcd_step_version: "{{etcd_target}}"
    etcd_archive: ""
    etcd_image_archive: ""
  if_stopped: |-
    the cluster can run with mixed versions in the meantime, and a downgrade stays enabled
    a member whose binary has been replaced runs the previous version until it is restarted
    {{etcd_way_back}} rolls the change back
  tasks:
    - import_tasks: check-passwords.yml
      when: "!auth.skipped && auth.users"

    - name: Translate the configuration
      etcd.config:
        from: "{{etcd_from}}"
        to: "{{etcd_step_version}}"

    # With etcd_allow_shared, other units must be able to start with the new binary at their next restart.
    - name: Translate the configuration of units sharing the binary
      etcd.config:
        unit: "{{item}}"
        from: "{{etcd_from}}"
        to: "{{etcd_step_version}}"
      loop: "{{binary.shared}}"

    - name: Replace the binary
      etcd.binary:
        version: "{{etcd_step_version}}"
        archive: "{{etcd_archive}}"
        image_archive: "{{etcd_image_archive}}"
      register: replacement

    - name: Check whether a restart is needed
      etcd.start:
        read_only: true
      register: member

    - name: Transfer leadership
      etcd.leader:
        to_version: "{{etcd_step_version}}"
      when: member.fresh == false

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

    - name: Reminder to pin the image in kubeadm
      debug:
        msg: >-
          the next kubeadm upgrade will overwrite the image in the manifest: set etcd.local.imageTag in its
          ClusterConfiguration
      when: binary.runs_as == 'static_pod' && replacement.changed

    - name: Reminder to pin the container image
      debug:
        msg: >-
          a tool that writes the unit or its script, such as Kubespray, will restore the previous image: set the new one
          there too
      when: binary.runs_as == 'container' && replacement.changed

    - name: Verify the cluster
      etcd.verify:
        version: "{{etcd_step_version}}"
        members: "{{health.ids}}"
        revision: "{{health.revision}}"
        keys: "{{health.keys}}"
      run_once: true
