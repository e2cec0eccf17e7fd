# Sets etcd's users and roles as declared, and turns authentication on or off.
#
#   rappel run etcd-auth.yml -i INVENTORY -e @users.yml
#
#   etcd_auth_enabled: true
#   etcd_auth_user: root # Rappel's own login
#   etcd_auth_password: "{{root_password}}"
#   etcd_roles:
#     app: [{prefix: /app/, access: readwrite}]
#   etcd_users:
#     root: {roles: [root], password: "{{root_password}}"}
#     app: {roles: [app], no_password: true} # logs in with a certificate
#
# Other users and roles stay, unless etcd_auth_prune is true. To write the present ones to a file, without passwords:
#
#   rappel run etcd-auth.yml -i INVENTORY -e etcd_auth_export=users.yml
#
# Connection settings are read from each member's configuration. The example inventory documents variables such as
# etcd_unit or etcd_start_deadline: rappel playbooks --copy etcd-tls.yml
#
# Manual: guides/users.md

- name: Users and roles
  hosts: etcd
  become: true
  defaults: # the inventory or -e can override these
    etcd_auth_export: ""
    etcd_backups: backups
  tasks:
    - name: Write the users and roles as variables
      etcd.auth_export:
        dest: "{{etcd_auth_export}}"
      run_once: true
      when: etcd_auth_export != ''

    - when: etcd_auth_export == ''
      run_once: true
      block:
        - name: Compare the users and roles
          etcd.auth:
            read_only: true
          register: difference

        - name: Take a snapshot
          etcd.snapshot:
            folder: "{{etcd_backups}}"
            keep: 5
          when: difference.deletes

        - name: Set the users and roles
          etcd.auth:
