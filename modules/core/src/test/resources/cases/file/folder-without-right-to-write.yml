args:
  path: /srv/app
  state: directory
blocked: "`deploy` may not write to /srv"
reply: |
  me 1000:1000:deploy:deploy
  owner :
  group 
  at none
  above folder no L3Nydg==
  end
