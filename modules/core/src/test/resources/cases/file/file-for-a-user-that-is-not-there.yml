args:
  path: /srv/x
  owner: ghost
blocked: user `ghost` does not exist on the host (for now)
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81a4:5:root:root
  above folder yes L3Nydg==
  end
