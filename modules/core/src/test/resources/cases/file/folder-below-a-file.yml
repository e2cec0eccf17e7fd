args:
  path: /srv/app/data
  state: directory
blocked: /srv/app is not a directory (for now)
reply: |
  me 0:0:root:root
  owner :
  group 
  at none
  above other yes L3Nydi9hcHA=
  end
