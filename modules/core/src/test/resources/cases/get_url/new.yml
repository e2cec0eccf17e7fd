args:
  url: https://example.org/app-7
  dest: /opt/app
  checksum: sha256:2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824
  mode: "0755"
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
    description: 'new, from https://example.org/app-7, 0755, root:root'
undo: steps
result: 'dest = /opt/app, sha256 = 2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824, owner = root, group = root, mode = 0755'
