args:
  path: /srv/old.conf
  state: absent
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81a4:5:root:root
  above folder yes L3Nydg==
  end
acts:
  - kind: REMOVE
    subject: '/srv/old.conf'
    description: 'a file'
undo: steps
