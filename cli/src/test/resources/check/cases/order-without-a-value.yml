- hosts: all
  strategy: {serial: 1, order: "int(inventory_hostname)"}
  tasks:
    - debug: {msg: hello}
