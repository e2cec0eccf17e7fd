args:
  path: /srv/app
  state: directory
blocked: /srv/app is a file (for now)
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81a4:5:root:root
  above folder yes L3Nydg==
  end
