args:
  content: "a\n"
  dest: /srv/app/f
earlier:
  - {kind: remove, subject: /srv/app}
blocked: "no such directory: /srv/app (for now)"
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:8180:2:root:root
  sha256 87428fc522803d31065e7bce3cf03fe475096631e5e07bbd7a0fde60c4cf25c7
  above folder yes L3Nydi9hcHA=
  end
