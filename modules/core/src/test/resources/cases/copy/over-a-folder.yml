args:
  content: a
  dest: /srv/f
blocked: /srv/f is a directory
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:41ed:4096:root:root
  above folder yes L3Nydg==
  end
