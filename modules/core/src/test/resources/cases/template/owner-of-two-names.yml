args:
  src: app.mustache
  dest: /srv/app.conf
  owner: "root:adm"
refused: "`owner` must be a single name or ID, not `root:adm`"
