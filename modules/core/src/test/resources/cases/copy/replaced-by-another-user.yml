args:
  content: a
  dest: /srv/f
reply: |
  me 1000:1000:deploy:deploy
  owner :
  group 
  at 0:0:81b4:2:root:root
  sha256 0263829989b6fd954f72baaf2fc64bc2e2f01d692d4de72986ea808f6e99813f
  text Ygo=
  above folder yes L3Nydg==
  end
acts:
  - kind: CHANGE
    subject: '/srv/f'
    description: 'content, 1 line, owner root → deploy, group root → deploy'
undo: steps
