# The way of a cluster to a neighbouring minor, or to another patch of its own: one member at a time, the leader last.
# The playbooks for a step import it and say etcd_from and etcd_to, the two minors, and etcd_way_back, the playbook that
# gives the step up.

- name: Before
  hosts: etcd
  become: true
  defaults: # an inventory, or -e, may say otherwise
    etcd_target: "{{etcd_to}}"
    etcd_step_version: "{{etcd_target}}" # of this step
    etcd_archive: "" # needed where a unit starts etcd; where a kubelet does, etcd_target or etcd_image says the image
    etcd_image_archive: ""
    etcd_backups: backups
    etcd_allow_learners: false # true: members without a vote change with the others
    etcd_allow_packaged: false # true: programs of packages that are not held are replaced too
    etcd_any_patch: false # true: also patches that are known to harm such a step; to try things out
  if_stopped: |-
    no member was restarted by this; to go on: run this playbook again; if a downgrade is enabled by now, to
    give it up: {{etcd_way_back}}, with the same inventory
  tasks:
    - name: The version to go to is a {{etcd_to}}
      assert:
        that: version(etcd_step_version).minor == version(etcd_to).minor
        fail_msg: this playbook brings members to {{etcd_to}}; leave etcd_target out, or name a patch of {{etcd_to}}
      run_once: true

    - name: Check that nothing stands in the way of {{etcd_to}}
      etcd.preflight:
        from: "{{etcd_from}}"
        to: "{{etcd_step_version}}"
        archive: "{{etcd_archive}}"
        allow_learners: "{{etcd_allow_learners}}"
        allow_packaged: "{{etcd_allow_packaged}}"
        any_patch: "{{etcd_any_patch}}"
      run_once: true
      register: step

    - name: Check the cluster health
      etcd.health:
      run_once: true
      register: health

    - name: Stage the {{etcd_to}} binaries
      etcd.binary:
        version: "{{etcd_step_version}}"
        archive: "{{etcd_archive}}"
        image_archive: "{{etcd_image_archive}}"
        stage: true
      register: binary

    # Not earlier: the programs go to the hosts by the connections by which it asks, and would make it wait.
    - name: Watch what clients see
      etcd.availability:
        every: 200ms
      run_once: true
      when: step.left > 0

    - name: Take a snapshot
      etcd.snapshot:
        folder: "{{etcd_backups}}"
        keep: 5
      run_once: true
      when: step.left > 0

    # Not towards 3.4, whose members would end with it.
    - name: Enable the downgrade
      etcd.downgrade:
        target: "{{etcd_to}}"
        state: enabled
      run_once: true
      when: version(etcd_to).minor >= 5 && health.newest.minor > version(etcd_to).minor

    - name: Ask who leads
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
    members of both versions can work together meanwhile; how they are: etcd-health.yml, with the same inventory
    to go on: run this playbook again; to give it up: {{etcd_way_back}}, likewise
  tasks:
    - name: Bring the configuration to {{etcd_to}}
      etcd.config:
        from: "{{etcd_from}}"
        to: "{{etcd_step_version}}"

    # With etcd_allow_shared: whatever restarts it next, it must start with this program too.
    - name: Bring the configuration of others with the same program to {{etcd_to}}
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

    - name: Does the member run what is on its disk
      etcd.start:
        read_only: true
      register: member

    - name: Let another member lead
      etcd.leader:
        to_version: "{{etcd_step_version}}"
      when: member.fresh == false

    - name: Restart the member
      etcd.start:
        alarms: "" # none, as there was none at the beginning

- name: After
  hosts: etcd
  become: true
  defaults:
    etcd_target: "{{etcd_to}}"
    etcd_step_version: "{{etcd_target}}"
  tasks:
    - name: End the downgrade
      etcd.downgrade:
        target: "{{etcd_to}}"
        state: finished
      run_once: true
      when: version(etcd_to).minor >= 5 && version(etcd_from).minor > version(etcd_to).minor

    - name: Have kubeadm keep it
      debug:
        msg: >-
          kubeadm's next upgrade writes an image of its own into the manifest: set etcd.local.imageTag in its
          ClusterConfiguration
      when: "!binary.path.startsWith('/')"

    - name: Verify the cluster
      etcd.verify:
        version: "{{etcd_step_version}}"
        members: "{{health.ids}}"
        revision: "{{health.revision}}"
        keys: "{{health.keys}}"
      run_once: true
