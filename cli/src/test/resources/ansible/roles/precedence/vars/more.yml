p14: include_vars
p15: include_vars
