args: {name: app, state: absent}
reply: |
  me=0
  group=app:x:1500:
  first=ann
blocked: app is the primary group of user ann (for now)
