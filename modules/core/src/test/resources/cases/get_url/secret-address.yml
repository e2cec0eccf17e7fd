args:
  url: https://example.org/?token=1
  dest: /opt/app
secret: [url]
reply: |
  me 0:0:root:root
  owner :
  group 
  at none
  above folder yes L29wdA==
  end
acts:
  - kind: CREATE
    subject: '/opt/app'
    description: 'new, from a secret URL, 0644, root:root'
undo: steps
