args:
  content: "a\n"
  dest: /srv/f
  owner: app
  group: adm
reply: |
  me 0:0:root:root
  owner 998:997
  group 4
  at none
  above folder yes L3Nydg==
  end
acts:
  - kind: CREATE
    subject: '/srv/f'
    description: 'new, 2 bytes, 0644, app:adm'
undo: steps
