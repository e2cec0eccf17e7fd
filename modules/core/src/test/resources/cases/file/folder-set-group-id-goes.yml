args:
  path: /srv/app
  state: directory
  mode: "0755"
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:45ed:4096:root:root
  above folder yes L3Nydg==
  end
acts:
  - kind: CHANGE
    subject: '/srv/app'
    description: '2755 → 0755'
undo: steps
