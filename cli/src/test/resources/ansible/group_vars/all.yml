p03: playbook group_vars/all
p04: playbook group_vars/all
