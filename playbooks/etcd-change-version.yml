# Upgrades or downgrades an etcd cluster to any version from 3.4 to 3.7, one minor version at a time. Each step works
# like the single-step playbook: it takes a snapshot first and verifies the cluster before the next step starts.
#
#   rappel plan etcd-change-version.yml -i INVENTORY -e etcd_target=3.7.4 -e etcd_archives=/path/to/releases
#
# The directory must hold an official release archive (etcd-v….tar.gz) for each minor version on the path; if there are
# several, the newest is used. The plan lists all steps and shows the tasks of the first.
#
# To change one member first, add --stop-after 1 to `run`. After that pause or an interruption, use `rappel resume`.
# To roll back, run this playbook with the previous version: it cancels a downgrade in progress and restores the
# previous binaries.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: reference/etcd-versions.md

- name: First step
  hosts: etcd
  become: true
  tasks:
    - name: Determine the next version
      etcd.next_version:
        target: "{{etcd_target}}"
        archives: "{{etcd_archives}}"
      run_once: true
      register: first

    - name: Check Patroni's etcd API for all steps
      patroni.supports_etcd:
        from: "{{first.from}}"
        to: "{{etcd_target}}"

    # A play orders its hosts by these facts even if all its tasks are skipped.
    - name: Find the leader and the members that are down
      etcd.member:
        must_answer: false

- import_playbook: etcd/put-back.yml
  when: first.rollback
  vars:
    etcd_from: "{{first.from}}"
    etcd_to: "{{first.to}}"
    etcd_old_archive: "{{first.archive}}"

- import_playbook: etcd/change-version.yml
  when: "!first.rollback"
  vars:
    etcd_from: "{{first.from}}"
    etcd_to: "{{first.to}}"
    etcd_step_version: "{{first.version}}"
    etcd_archive: "{{first.archive}}"
    etcd_way_back: etcd-change-version.yml with the previous version

- name: Second step
  hosts: etcd
  become: true
  tasks:
    - name: Determine the next version
      etcd.next_version:
        target: "{{etcd_target}}"
        archives: "{{etcd_archives}}"
      run_once: true
      register: second

- import_playbook: etcd/change-version.yml
  when: second.from != second.to || (first.rollback && second.needed) # a rollback may restore another patch
  vars:
    etcd_from: "{{second.from}}"
    etcd_to: "{{second.to}}"
    etcd_step_version: "{{second.version}}"
    etcd_archive: "{{second.archive}}"
    etcd_way_back: etcd-change-version.yml with the previous version

- name: Third step
  hosts: etcd
  become: true
  tasks:
    - name: Determine the next version
      etcd.next_version:
        target: "{{etcd_target}}"
        archives: "{{etcd_archives}}"
      run_once: true
      register: third

- import_playbook: etcd/change-version.yml
  when: third.from != third.to
  vars:
    etcd_from: "{{third.from}}"
    etcd_to: "{{third.to}}"
    etcd_step_version: "{{third.version}}"
    etcd_archive: "{{third.archive}}"
    etcd_way_back: etcd-change-version.yml with the previous version
