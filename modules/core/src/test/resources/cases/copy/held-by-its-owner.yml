args:
  content: a
  dest: /tmp/f
blocked: "/tmp has the sticky bit set: only `root` can replace or remove /tmp/f, not `deploy`"
reply: |
  me 1000:1000:deploy:deploy
  owner :
  group 
  at 0:0:81a4:2:root:root
  sha256 0263829989b6fd954f72baaf2fc64bc2e2f01d692d4de72986ea808f6e99813f
  text Ygo=
  above folder own L3RtcA==
  end
