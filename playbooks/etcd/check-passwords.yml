# Fails if a user has changed since `auth` was recorded, because 3.4 stores an empty password for one that 3.5 sets.

- block:
    - name: Check the passwords
      etcd.password_watch:
        revision: "{{auth.revision}}"
      register: passwords
  always:
    - include_tasks: stop-exposed-members.yml
      when: passwords.failed
