args:
  src: app.mustache
  dest: /srv/app.conf
content: "port 1"
none: nothing to do
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81a4:6:root:root
  sha256 eb0358aed648a005912446f51f0556e7f4d71e507fcc12be842a9a7692f5d3df
  above folder yes L3Nydg==
  end
