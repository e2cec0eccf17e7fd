p05: group_vars/pair
p06: group_vars/pair
