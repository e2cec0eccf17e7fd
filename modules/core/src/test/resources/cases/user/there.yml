args: {name: app, groups: [adm], append: true, home: /srv/app, password: "$6$salt$hash"}
reply: |
  me=1000
  passwd=app:x:1500:1500:The application:/srv/app:/bin/sh
  group=app
  home=there
  in:adm=
  in:docker=
  password=same
none: nothing to do
result: "name = app, uid = 1500, group = 1500, home = /srv/app, shell = /bin/sh, ssh_key_file = , ssh_public_key = "
