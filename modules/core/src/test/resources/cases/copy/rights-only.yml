args:
  content: "a\n"
  dest: /srv/f
  owner: app
  mode: "4755"
reply: |
  me 0:0:root:root
  owner 998:997
  group 
  at 0:0:81a4:2:root:root
  sha256 87428fc522803d31065e7bce3cf03fe475096631e5e07bbd7a0fde60c4cf25c7
  above folder yes L3Nydg==
  end
acts:
  - kind: CHANGE
    subject: '/srv/f'
    description: '0644 → 4755, owner root → app'
undo: steps
