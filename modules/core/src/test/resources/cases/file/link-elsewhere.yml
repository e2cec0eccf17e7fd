args:
  path: /srv/current
  state: link
  src: /srv/v2
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:a1ff:8:root:root
  target L3Nydi92MQ==
  above folder yes L3Nydg==
  end
acts:
  - kind: CHANGE
    subject: '/srv/current'
    description: 'link /srv/v1 → /srv/v2'
undo: steps
