p02: group_vars/all
p03: group_vars/all
raw_group: !unsafe "{{ group }}"
