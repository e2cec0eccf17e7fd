# Rolls back a partial or complete downgrade by one minor version: one member at a time, leader last. Members that are
# down go first, and together if the quorum is lost. The importing playbook sets etcd_from and etcd_to (the two minor
# versions).

# A stopped member of a cluster without a quorum has nothing to lose, and may be unable to start with its present version.
- name: Regain the quorum
  hosts: etcd
  become: true
  defaults: {etcd_old_archive: ""}
  tasks:
    - name: Check the quorum
      etcd.quorum:
      run_once: true
      register: quorum

    - name: Find the stopped members
      etcd.start:
        read_only: true
      register: present
      when: quorum.lost

    - when: [quorum.lost, present.pid == 0]
      block:
        - name: Stage the stopped member's binaries
          etcd.binary:
            version: "{{etcd_to}}"
            back: true
            archive: "{{etcd_old_archive}}"
            stage: true
          register: staged

        - name: Check the stopped member's version
          assert:
            that: staged.installed.startsWith(etcd_from + '.') || staged.installed.startsWith(etcd_to + '.')
            fail_msg: "this playbook returns from {{etcd_from}} to {{etcd_to}}, but {{staged.installed}} is installed"

        - name: Restore the stopped member's configuration
          etcd.config:
            from: "{{etcd_from}}"
            to: "{{etcd_to}}"
            translate: false

        - name: Restore the configuration of units sharing the stopped member's binary
          etcd.config:
            unit: "{{item}}"
            from: "{{etcd_from}}"
            to: "{{etcd_to}}"
          loop: "{{staged.shared}}"

        - name: Replace the stopped member's binary
          etcd.binary:
            version: "{{etcd_to}}"
            back: true
            archive: "{{etcd_old_archive}}"

        - name: Start the stopped members
          etcd.start:

- name: Before
  hosts: etcd
  become: true
  defaults: # the inventory or -e can override these
    etcd_old_archive: ""
    etcd_any_patch: false # true: accept patch releases with known bugs in this step
    etcd_backups: backups
    etcd_snapshot_first: true # false: go back without a snapshot
  tasks:
    - name: Record the auth revision
      etcd.password_watch:
      run_once: true
      register: auth
      when: version(etcd_from).minor == 4

    - name: Check the cluster health
      etcd.health:
        quorum: true
        allow_alarms: true
      run_once: true
      register: health

    - name: Run the preflight checks
      etcd.preflight:
        from: "{{etcd_from}}"
        to: "{{etcd_to}}"
        back: true # tolerate alarms and members that are down
        any_patch: "{{etcd_any_patch}}"
      run_once: true
      register: way_back

    - name: Stage the binaries
      etcd.binary:
        version: "{{etcd_to}}"
        back: true
        archive: "{{etcd_old_archive}}"
        stage: true
      register: binary

    - name: Monitor client availability
      etcd.availability:
        every: 200ms
      run_once: true
      when: way_back.left > 0

    - run_once: true
      when: [etcd_snapshot_first, way_back.left > 0]
      block:
        - name: Take a snapshot
          etcd.snapshot: {folder: "{{etcd_backups}}", keep: 5, compare: false}
      rescue: # a rollback must work on a degraded cluster
        - name: Go on without a snapshot
          debug: {msg: "note: no snapshot was taken before the rollback"}

    - name: Cancel the downgrade
      etcd.downgrade:
        state: cancelled
      run_once: true
      when: version(etcd_to).minor >= 6

    - name: Snapshot past log entries that 3.7 cannot read
      etcd.raft_snapshot:
        version: "{{etcd_to}}"
        archive: "{{etcd_old_archive}}"
      run_once: true
      when: version(etcd_to).minor == 7

    - name: Find the leader and the members that are down
      etcd.member:
        must_answer: false

- name: Roll back
  hosts: etcd
  become: true
  vars: &forward # `undo` cannot work once the last member has upgraded the data
    etcd_way_back: etcd-downgrade-{{etcd_to}}-to-{{etcd_from}}.yml
  strategy:
    serial: 1
    order: etcd.answers # members that are down go first
    last: etcd.is_leader
    before: "{{etcd_before_member}}"
    after: "{{etcd_after_member}}"
  defaults:
    etcd_old_archive: ""
    etcd_before_member: ""
    etcd_after_member: ""
  tasks:
    - import_tasks: check-passwords.yml
      when: "!auth.skipped && auth.users"

    - name: Check for changes since the member started
      etcd.start:
        read_only: true
      register: before

    # Members that are down start first, so that their data counts.
    - name: Compare the members' data
      etcd.compare:
        optional: true # a rollback must work on a degraded cluster
        values: false
      when: etcd.answers && (etcd.version.minor == version(etcd_from).minor || before.fresh == false)

    - name: Restore the previous configuration
      etcd.config:
        from: "{{etcd_from}}"
        to: "{{etcd_to}}"
        translate: "{{etcd.answers}}" # if the member is down, the version its options were written for is unknown
      when:
        - &pending "!quorum.lost || present.pid != 0" # the first play has not rolled it back
        - "!etcd.answers || etcd.version.minor == version(etcd_from).minor || before.fresh == false"

    - name: Restore the previous configuration of units sharing the binary
      etcd.config:
        unit: "{{item}}"
        from: "{{etcd_from}}"
        to: "{{etcd_to}}"
      loop: "{{binary.shared}}"
      when: *pending

    - name: Replace the binary
      etcd.binary:
        version: "{{etcd_to}}"
        back: true
        archive: "{{etcd_old_archive}}"
      when: *pending

    - name: Check whether a restart is needed
      etcd.start:
        read_only: true
      register: member

    - name: Check that the cluster can spare the member
      assert:
        that: health.voters != 2
        fail_msg: >-
          the cluster has two voting members and needs both for a quorum: add a third member first, or remove one
      when: etcd.answers && member.fresh == false

    - name: Transfer leadership
      etcd.leader:
        to_version: "{{etcd_to}}"
      when: etcd.answers && member.fresh == false

    - block:
        - name: Restart the member
          etcd.start:
          register: restart
      always:
        - import_tasks: stop-exposed-members.yml
          when: [restart.failed, "!auth.skipped && auth.users"]

- name: After
  hosts: etcd
  become: true
  vars: *forward
  tasks:
    - run_once: true
      when: "!auth.skipped && auth.users"
      block:
        - import_tasks: check-passwords.yml

    - name: Verify the cluster
      etcd.verify:
        version: "{{etcd_to}}"
        members: "{{health.ids}}"
        revision: "{{health.revision}}"
        keys: "{{health.keys}}"
        alarms: "{{health.alarms}}"
        values: false
      run_once: true
