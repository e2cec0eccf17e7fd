# Restores a cluster from a snapshot after a permanent loss of quorum. This is an outage: all members are stopped, and
# every write since the snapshot is lost. The plan shows the snapshot's age. Nothing is changed while the cluster still
# serves.
#
#   rappel plan etcd-restore.yml -i INVENTORY -e etcd_snapshot=backups/etcd-….db
#   rappel run plan-….json
#
# The snapshot may also be on an rclone remote: -e etcd_snapshot=REMOTE:PATH/etcd-….db
#
# If a member has survived with newer data, the plan is blocked. -e etcd_snapshot_from=HOST restores that member's data
# instead, whether or not it runs; a snapshot of it is saved in etcd_backups first.
#
# The new cluster consists of the inventory's hosts. Exclude lost hosts, for example with -l 'etcd,!etcd2,!etcd3'. Once
# the cluster serves again, add new hosts with etcd-replace-member.yml.
#
# After an interruption, use `rappel resume`. The old data is kept on each host, in a directory that the run prints.
# docs/guides/restore.md says how to return to it.
#
# The revision is bumped, so that watchers notice the restore. -e etcd_restore_bump_revision=N overrides how far.
#
# With static pods, each kubelet and the Kubernetes control plane are restarted afterwards, to drop their caches.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/restore.md

- name: Before
  hosts: etcd
  become: true
  defaults: &defaults # the inventory or -e can override these
    etcd_snapshot: ""
    etcd_snapshot_from: ""
    etcd_restore_while_serving: false # true: restore a serving cluster too, to return to older data
    etcd_restore_binaries: false # true: also put back the binaries and options that a version change has kept or staged
  tasks:
    - name: Check the snapshot and the hosts
      etcd.restore_preflight:
        snapshot: "{{etcd_snapshot}}"
        snapshot_from: "{{etcd_snapshot_from}}"
        while_serving: "{{etcd_restore_while_serving}}"
        kept_version: "{{etcd_restore_binaries}}"
      run_once: true
      register: restore

    - name: Save the survivor's data
      etcd.salvage:
        from: "{{restore.survivor}}"
        dest: "{{restore.salvaged}}"
      run_once: true
      when: restore.survivor != ''

    - name: Stage the restored data
      etcd.restore:
        snapshot: "{{etcd_snapshot}}"
        salvaged: "{{restore.salvaged}}"
        members: "{{restore.members}}"
        token: "{{restore.token}}"
        minor: "{{restore.minor}}"
        bump_revision: "{{restore.bump_revision}}"
        while_serving: "{{etcd_restore_while_serving}}"
        stage: true

- name: Restore
  hosts: etcd
  become: true
  defaults: *defaults
  tasks:
    - name: Put the snapshot's version back
      when: restore.other_minor != ''
      block:
        - name: Find the kept binaries
          etcd.binary:
            version: "{{restore.minor}}"
            back: true
            stage: true
          register: binary

        - name: Restore the previous configuration
          etcd.config:
            from: "{{restore.other_minor}}"
            to: "{{restore.minor}}"
          when: binary.installed.startsWith(restore.other_minor + '.')

        - name: Restore the configuration of an unfinished version change
          etcd.config:
            from: "{{restore.other_minor}}"
            to: "{{restore.minor}}"
            translate: false
          when: "!binary.installed.startsWith(restore.other_minor + '.')"

        - name: Restore the previous configuration of units sharing the binary
          etcd.config:
            unit: "{{item}}"
            to: "{{restore.minor}}"
          loop: "{{binary.shared}}"

        - name: Replace the binary
          etcd.binary:
            version: "{{restore.minor}}"
            back: true

    - name: Restart with the restored data
      etcd.restore:
        snapshot: "{{etcd_snapshot}}"
        salvaged: "{{restore.salvaged}}"
        members: "{{restore.members}}"
        token: "{{restore.token}}"
        minor: "{{restore.minor}}"
        bump_revision: "{{restore.bump_revision}}"
        while_serving: "{{etcd_restore_while_serving}}"
        no_block: "{{restore.shared_machine}}"
      register: restored

- name: Kubernetes
  hosts: etcd
  become: true
  allow_outage: true # the API servers still serve the old data from their caches, so all restart at once
  tasks:
    - name: Restart the kubelet
      systemd:
        name: kubelet
        state: restarted
      when: [restore.static_pods, restored.static_pod && restored.changed]

    - name: Restart the control plane
      kubernetes.restart:
        component: "{{item}}"
        watch: ["{{restored.data}}"]
      loop: [kube-apiserver, kube-controller-manager, kube-scheduler]
      when: [restore.static_pods, restored.static_pod]

- name: After
  hosts: etcd
  become: true
  defaults:
    etcd_start_deadline: 10m
  tasks:
    - name: Wait for the members that share a machine
      etcd.serving:
        timeout: "{{etcd_start_deadline}}"
      when: restore.shared_machine

    - name: Disarm the snapshot's alarms
      etcd.restored_alarms:
      run_once: true
      when: restore.disarms

    # The credentials of the snapshot's time may be unknown.
    - name: Wait until the member serves
      etcd.serving:
      when: restore.auth

    - name: Check the cluster health
      etcd.health:
        timeout: 60s
        allow_alarms: true # those that stay are an accepted hazard
        allow_divergence: true
      run_once: true
      when: "!restore.auth"
