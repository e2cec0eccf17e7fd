args:
  cmd: x
  chdir: /srv/app
blocked: the working directory /srv/app does not exist (for now)
reply: |
  folder
