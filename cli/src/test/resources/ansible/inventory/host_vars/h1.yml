p07: host_vars
p08: host_vars
raw_host: [!unsafe "{{ host }}"]
