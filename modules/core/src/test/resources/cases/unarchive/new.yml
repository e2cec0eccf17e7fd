args:
  host_src: /srv/app.tar.gz
  dest: /opt
  mode: "0644"
reply: |
  drwxr-xr-x 0/0               0 2026-12-23 22:05 "app/"
  -rw-r--r-- 0/0               2 2026-12-23 22:05 "app/q\"\303\274"
  lrwxrwxrwx 0/0               0 2026-12-23 22:05 "app/link" -> "a b"
  creator root:root
  restored root:root/
  writable
  at L29wdA==
  there 
  links
  0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
acts:
  - kind: CHANGE
    subject: '/opt'
    description: 'unpacks /srv/app.tar.gz: 2 new, root:root'
undo: steps
result: 'dest = /opt'
