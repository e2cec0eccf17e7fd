args:
  src: app.mustache
  dest: /srv/app.conf
  mode: "0640"
content: "port 1"
reply: |
  me 0:0:root:root
  owner :
  group 
  at none
  above folder yes L3Nydg==
  end
acts:
  - kind: CREATE
    subject: '/srv/app.conf'
    description: 'new, 6 bytes, 0640, root:root'
undo: steps
