args: {name: app}
reply: |
  me=1000
blocked: only root may change users and groups
