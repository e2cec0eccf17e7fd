args:
  path: /etc/shadow
reply: |
  me 1000:1000:ops:ops
  owner :
  group 
  at 0:42:81a0:4:root:shadow
  above folder no L2V0Yw==
  end
  status=81a0 0 42 4 12 2049 1 8 4096 0 0 1700000000.5 1700000000.5 1700000000.5
  executable=1
none: nothing to do
result: 'stat = exists = true, path = /etc/shadow, isreg = true, isdir = false, islnk = false, isblk = false, ischr = false, isfifo = false, issock = false, mode = 0640, uid = 0, gid = 42, pw_name = root, gr_name = shadow, mtime = 1700000000, readable = false, writeable = false, executable = true, size = 4'
