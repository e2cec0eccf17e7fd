args: {name: app, password: "$6$salt$hash", update_password: on_create}
reply: |
  me=0
  passwd=app:x:1500:1500::/srv/app:/bin/sh
  group=app
  home=there
none: nothing to do
