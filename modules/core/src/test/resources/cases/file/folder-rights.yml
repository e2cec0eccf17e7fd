args:
  path: /srv/app
  state: directory
  mode: u=rwx,g=rx,o=
  owner: app
  group: "997"
reply: |
  me 0:0:root:root
  owner 998:997
  group 997
  at 0:0:41ed:4096:root:root
  above folder yes L3Nydg==
  end
acts:
  - kind: CHANGE
    subject: '/srv/app'
    description: '0755 → 0750, owner root → app, group root → 997'
undo: steps
