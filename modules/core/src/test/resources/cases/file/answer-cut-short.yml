args:
  path: /srv/x
  state: absent
fails: 'cannot inspect /srv/x: unexpected output from the host (status 0)'
reply: |
  me 0:0:root:root
  owner :
