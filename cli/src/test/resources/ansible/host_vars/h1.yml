p08: playbook host_vars
p09: playbook host_vars
