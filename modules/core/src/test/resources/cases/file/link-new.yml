args:
  path: /srv/current
  state: link
  src: /srv/v 2
reply: |
  me 0:0:root:root
  owner :
  group 
  at none
  above folder yes L3Nydg==
  end
acts:
  - kind: CREATE
    subject: '/srv/current'
    description: 'link → /srv/v 2, root:root'
undo: steps
