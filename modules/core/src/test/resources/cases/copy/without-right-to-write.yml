args:
  content: a
  dest: /etc/f
blocked: "`deploy` has no write permission on /etc"
reply: |
  me 1000:1000:deploy:deploy
  owner :
  group 
  at none
  above folder no L2V0Yw==
  end
