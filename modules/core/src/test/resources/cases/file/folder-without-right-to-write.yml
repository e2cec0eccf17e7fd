args:
  path: /srv/app
  state: directory
blocked: "`deploy` has no write permission on /srv"
reply: |
  me 1000:1000:deploy:deploy
  owner :
  group 
  at none
  above folder no L3Nydg==
  end
