raw_var: !unsafe "{{ var }}"
