args: {name: app, generate_ssh_key: true, ssh_key_file: .ssh/id_deploy}
reply: |
  me=0
  passwd=app:x:1500:1500::/srv/app:/bin/sh
  group=app
  home=there
  ssh=there
  key=ssh-ed25519 AAAA= app@host
none: nothing to do
result: name = app, uid = 1500, group = 1500, home = /srv/app, shell = /bin/sh, ssh_key_file = /srv/app/.ssh/id_deploy, ssh_public_key = ssh-ed25519 AAAA= app@host
