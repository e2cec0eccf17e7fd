args:
  path: /srv/current
  state: link
  src: /srv/v2
none: nothing to do
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:a1ff:8:root:root
  target L3Nydi92Mg==
  above folder yes L3Nydg==
  end
