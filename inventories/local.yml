# The machine that runs rappel, without SSH. The playbook first-try uses it.
demo:
  hosts:
    here: {ansible_connection: local}
