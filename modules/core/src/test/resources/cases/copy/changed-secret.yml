args:
  content: "password 123\n"
  dest: /srv/f
  mode: "0600"
secret: [content]
shows: "•••••• → ••••••"
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81a4:2:root:root
  sha256 87428fc522803d31065e7bce3cf03fe475096631e5e07bbd7a0fde60c4cf25c7
  text YQo=
  above folder yes L3Nydg==
  end
acts:
  - kind: CHANGE
    subject: '/srv/f'
    description: 'content, secret, 0644 → 0600'
undo: steps
