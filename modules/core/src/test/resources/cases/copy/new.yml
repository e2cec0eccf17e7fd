args:
  content: "port = 1\n"
  dest: /srv/app.conf
shows: " → port = 1⏎"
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
    description: 'new, 9 bytes, 0644, root:root'
undo: steps
