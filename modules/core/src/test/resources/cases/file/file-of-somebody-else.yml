args:
  path: /srv/x
  mode: "0600"
blocked: "`deploy` cannot change the permissions of /srv/x, which is owned by `root`"
reply: |
  me 1000:1000:deploy:deploy
  owner :
  group 
  at 0:0:81a4:5:root:root
  above folder yes L3Nydg==
  end
