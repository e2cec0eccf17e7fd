args:
  path: /srv/app/
  state: directory
none: nothing to do
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:41ed:4096:root:root
  above folder yes L3Nydg==
  end
