args:
  src: app.mustache
  dest: /srv/app.conf
content: "-----BEGIN EC PRIVATE KEY-----"
shows: "•••••• → ••••••"
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81a4:6:root:root
  sha256 2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881
  text eA==
  above folder yes L3Nydg==
  end
acts:
  - kind: CHANGE
    subject: '/srv/app.conf'
    description: 'content, secret'
undo: steps
