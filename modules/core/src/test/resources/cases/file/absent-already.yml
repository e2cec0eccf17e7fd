args:
  path: /srv/x/old.conf
  state: absent
none: nothing to do
reply: |
  me 0:0:root:root
  owner :
  group 
  at none
  above folder yes L3Nydg==
  end
