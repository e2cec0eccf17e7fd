args:
  content: a
  dest: /srv/app/f
blocked: "no such directory: /srv/app (for now)"
reply: |
  me 0:0:root:root
  owner :
  group 
  at none
  above folder yes L3Nydg==
  end
