args:
  cmd: cat /srv/x
  read_only: true
status: 1
err: 'cat: /srv/x: No such file or directory'
blocked: 'cat /srv/x exited with status 1: cat: /srv/x: No such file or directory (for now)'
reply: |

