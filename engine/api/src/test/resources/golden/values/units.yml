name: x
start_timeout: 90
quota: 2G
mode: 888
