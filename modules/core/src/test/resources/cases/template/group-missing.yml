args:
  src: app.mustache
  dest: /srv/app.conf
  group: ghosts
content: a
blocked: group `ghosts` does not exist on the host (for now)
reply: |
  me 0:0:root:root
  owner :
  group 
  at none
  above folder yes L3Nydg==
  end
