args:
  host_src: /srv/app.tar.gz
  dest: /opt
reply: |
  drwxr-xr-x 0/0               0 2026-12-23 22:05 "app/"
  -rw-r--r-- 0/0               2 2026-12-23 22:05 "app/q\"\303\274"
  lrwxrwxrwx 0/0               0 2026-12-23 22:05 "app/link" -> "a b"
  none
  at L29wdA==
  there 
  links
  0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
blocked: 'no such directory: /opt (for now)'
