args:
  content: a
  dest: /srv/app/f
earlier:
  - {kind: create, subject: /srv/app/deeper}
reply: |
  me 0:0:root:root
  owner :
  group 
  at none
  above folder yes L3Nydg==
  end
acts:
  - kind: CREATE
    subject: '/srv/app/f'
    description: 'new, 1 byte, 0644, root:root'
undo: steps
