- hosts: app
  defaults: {}
  max_fail_percentage: 10
  gather_subset: [min]
  tasks: [{command: uptime}]
