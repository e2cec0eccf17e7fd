args:
  path: /srv/app
  state: absent
blocked: "`deploy` is not permitted to remove the contents of /srv/app/logs"
reply: |
  me 1000:1000:deploy:deploy
  owner :
  group 
  at 1000:1000:41ed:4096:deploy:deploy
  above folder yes L3Nydg==
  within MDowOjc1NTovc3J2L2FwcC9sb2dzAA==
  end
