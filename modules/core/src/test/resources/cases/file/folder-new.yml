args:
  path: /srv/app
  state: directory
  mode: "0750"
  owner: app
reply: |
  me 0:0:root:root
  owner 998:997:staff
  group 
  at none
  above folder yes L3Nydg==
  end
acts:
  - kind: CREATE
    subject: '/srv/app'
    description: 'new directory, 0750, app:staff'
undo: steps
