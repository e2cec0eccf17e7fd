args:
  path: /etc/app.conf
  line: b
earlier:
  - {kind: remove, subject: /etc/app.conf}
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81a4:4:root:root
  sha256 911169ddaaf146aff539f58c26c489af3b892dff0fe283c1c264c65ae5aa59a2
  text YQpiCg==
  above folder yes L2V0Yw==
  end
blocked: 'no such file: /etc/app.conf (for now)'
