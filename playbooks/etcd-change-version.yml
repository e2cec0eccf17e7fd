# Takes an etcd cluster to any version between 3.4 and 3.7, up or down, one minor at a time: each step is that of the
# playbook for it, with a snapshot before it, and the next one begins once the cluster was verified.
#
#   rappel plan etcd-change-version.yml -i INVENTORY -e etcd_target=3.7.4 -e etcd_archives=/path/to/releases
#
# The folder has a release for each minor on the way, as etcd publishes them (etcd-v….tar.gz); of several of one minor the
# newest is taken. The plan shows all steps, and the tasks of the first one.
#
# After it was stopped, run the playbook again: it goes on where it was. The way back is the same playbook with the version
# of before: it gives up a downgrade that is under way, and the members return to the binaries that they ran.
#
# How to reach the members is read from their own configuration. Variables such as etcd_unit or etcd_start_deadline are
# explained in an example inventory: rappel playbooks --copy etcd-tls.yml

- name: First step
  hosts: etcd
  become: true
  tasks:
    - name: Which version comes next
      etcd.next_version:
        target: "{{etcd_target}}"
        archives: "{{etcd_archives}}"
      run_once: true
      register: first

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
    etcd_way_back: etcd-change-version.yml with the version of before

- name: Second step
  hosts: etcd
  become: true
  tasks:
    - name: Which version comes next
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
    etcd_way_back: etcd-change-version.yml with the version of before

- name: Third step
  hosts: etcd
  become: true
  tasks:
    - name: Which version comes next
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
    etcd_way_back: etcd-change-version.yml with the version of before
