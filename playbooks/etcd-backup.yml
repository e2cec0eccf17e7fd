# Takes one verified snapshot of an etcd cluster from a healthy follower, then prunes this job's older snapshots. It
# restarts nothing, takes no lock, and works while a minority of the members is down. Exit code 0 means that a good
# snapshot was saved.
#
#   rappel run etcd-backup.yml -i INVENTORY --yes -e etcd_backups=/var/backups/etcd
#
# Add --each for several clusters, and --metrics FILE for Prometheus. etcd-restore.yml restores a snapshot.
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_snapshot_timeout: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/backup.md

- name: Backup
  hosts: etcd
  become: true
  ignore_unreachable: true
  defaults: # the inventory or -e can override these
    etcd_backups: backups
    etcd_backup_job: "" # schedules that share a directory need different jobs; the default is the playbook's name
    etcd_backup_keep: 30 # 0 keeps all
    etcd_backup_max_age: 0s # such as 7d; 0s sets no limit
    etcd_backup_keep_hourly: 0 # also keep the last snapshot of each of this many hours, days and weeks
    etcd_backup_keep_daily: 0
    etcd_backup_keep_weekly: 0
    etcd_backup_remote: "" # REMOTE:PATH of rclone: also copy the snapshot there, and prune there
    etcd_backup_prune_remote: true # false: delete nothing on the remote, such as a locked bucket
    etcd_backup_compare: true # false: do not compare the members' data first
    etcd_backup_test_restore: false # true: also restore the snapshot into a temporary directory on the follower's host
  tasks:
    - name: Take a snapshot
      etcd.snapshot:
        folder: "{{etcd_backups}}"
        job: "{{etcd_backup_job}}"
        keep: "{{etcd_backup_keep}}"
        max_age: "{{etcd_backup_max_age}}"
        keep_hourly: "{{etcd_backup_keep_hourly}}"
        keep_daily: "{{etcd_backup_keep_daily}}"
        keep_weekly: "{{etcd_backup_keep_weekly}}"
        remote: "{{etcd_backup_remote}}"
        prune_remote: "{{etcd_backup_prune_remote}}"
        prefer_follower: true
        require_complete: true
        compare: "{{etcd_backup_compare}}"
        test_restore: "{{etcd_backup_test_restore}}"
      run_once: true
