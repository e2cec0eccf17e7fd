args: {path: /srv/prog, owner: root}
reply: |
  me 0:0:root:root
  owner 0:0
  group 
  at 998:997:89ed:4096:app:app
  above folder yes L3Nydg==
  end
acts:
  - kind: CHANGE
    subject: '/srv/prog'
    description: '4755 → 0755, owner app → root'
undo: steps
