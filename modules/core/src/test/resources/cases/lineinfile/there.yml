args:
  path: /etc/app.conf
  line: b
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81a4:4:root:root
  sha256 911169ddaaf146aff539f58c26c489af3b892dff0fe283c1c264c65ae5aa59a2
  text YQpiCg==
  above folder yes L2V0Yw==
  end
none: nothing to do
result: 'dest = /etc/app.conf, sha256 = 911169ddaaf146aff539f58c26c489af3b892dff0fe283c1c264c65ae5aa59a2, size = 4, owner = root, group = root, mode = 0644'
