all:
  hosts:
    w1: {ansible_port: 99999}
    w2: {ansible_port: abc}
    w3: {ansible_connection: docker}
    w4: {ansible_become: maybe}
    w5: {ansible_become_method: su}
    w6: {ansible_host: "{{ ip }}"}
    w7: {ansible_host: [1]}
    w8: {ansible_user: "-oProxyCommand=x"}
    w9: {ansible_password: [a, hunter2]}
    w10: {ansible_ssh_common_args: "-o 'x"}
    w11: {ansible_timeout: soon}
    w12: {ansible_host: ""}
    w13: {ansible_port: 22, ansible_become: yes}
