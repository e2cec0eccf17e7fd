args:
  host_src: /srv/app.tar.gz
  dest: /opt
status: 2
err: |
  tar: /srv/app.tar.gz: Cannot open: No such file or directory
  tar: Error is not recoverable: exiting now
blocked: "archive not found: /srv/app.tar.gz (for now)"
