# Reports the health of the Patroni clusters on the hosts of the group patroni. Changes nothing.
#
#   rappel run patroni-health.yml -i INVENTORY --yes
#
# The address, certificates and password of the REST API are read from each member's configuration.

- name: Health
  hosts: patroni
  become: true
  tasks:
    - name: Check the cluster health
      patroni.health:
      register: health

    - name: Member summary
      debug:
        msg: "{{health.summary}}"

    - name: Restart pending
      debug:
        msg: "{{health.restart_reasons}}; to apply: patroni-rolling-restart.yml"
      when: health.restart_reasons != ''
