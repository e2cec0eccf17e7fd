args:
  content: a
  dest: /srv/f
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:a1ff:8:root:root
  target L3Nydi9n
  above folder yes L3Nydg==
  end
acts:
  - kind: CHANGE
    subject: '/srv/f'
    description: 'replaces a link to /srv/g with a file, 1 byte, 0644, root:root'
undo: steps
