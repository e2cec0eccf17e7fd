args: {name: app, generate_ssh_key: true, ssh_key_type: ed25519}
reply: |
  me=0
  passwd=app:x:1500:1500::/srv/app:/bin/sh
  group=app
  home=there
undo: steps
acts:
  - {kind: CREATE, subject: /srv/app/.ssh/id_ed25519, description: "new, 0600, app:app"}
