args:
  path: /srv/x
  mode: "0600"
blocked: "no such file: /srv/x (for now)"
reply: |
  me 0:0:root:root
  owner :
  group 
  at none
  above folder yes L3Nydg==
  end
