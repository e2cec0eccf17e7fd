all:
  vars: {ansible_connection: local, p01: inventory, p02: inventory, greeting: "hello {{ inventory_hostname }}"}
  children:
    pair:
      vars: {p04: inventory group, p05: inventory group}
      hosts:
        h1: {number: 1, p06: inventory host, p07: inventory host}
        h2: {number: 2}
    spare:
      hosts:
        h3: {number: 3}
