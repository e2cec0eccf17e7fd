args:
  path: /etc/app.conf
  block: x
  marker: "{mark}"
  marker_begin: a
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81a4:4:root:root
  sha256 911169ddaaf146aff539f58c26c489af3b892dff0fe283c1c264c65ae5aa59a2
  text YQpiCg==
  above folder yes L2V0Yw==
  end
blocked: '/etc/app.conf has only one of the lines `a` and `END`, or has them in the wrong order (for now)'
