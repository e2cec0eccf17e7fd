# Restarts the PostgreSQL servers that have a pending parameter or whose binary was updated: one at a time, replicas
# first, and the primary after a switchover. For a lowered limit such as max_connections, PostgreSQL requires the
# opposite order: the primary restarts in place, and then the replicas.
#
#   rappel plan patroni-rolling-restart.yml -i INVENTORY
#
# With -e patroni_restart_all=true every server is restarted, changed or not. A cluster of two members needs
# -e patroni_min_replicas=0.

- name: Before
  hosts: patroni
  become: true
  tasks:
    - name: Check the cluster health
      patroni.health:

- name: Roll
  hosts: patroni
  become: true
  strategy:
    serial: 1
  defaults:
    patroni_restart_all: false
  tasks:
    - name: Restart PostgreSQL
      patroni.restart:
        always: "{{patroni_restart_all}}"

- name: Lower the limits of the replicas
  hosts: patroni
  become: true
  strategy:
    serial: 1
  tasks:
    - name: Restart PostgreSQL
      patroni.restart:
        lowered: true

- name: After
  hosts: patroni
  become: true
  tasks:
    - name: Check the cluster health
      patroni.health:
