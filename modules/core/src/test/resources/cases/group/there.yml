args: {name: app}
reply: |
  me=1000
  group=app:x:1500:ann,bob
none: nothing to do
result: name = app, gid = 1500
