# Three hosts that run the service. Replace the addresses with your own, and `ops` with a user who has sudo access.
all:
  children:
    hello:
      hosts:
        hello1: {ansible_host: 192.0.2.11}
        hello2: {ansible_host: 192.0.2.12}
        hello3: {ansible_host: 192.0.2.13}
      vars:
        ansible_user: ops
        # The binary and version to install. Override them per host with host variables.
        program: files/hello
        version: 1.0.0
