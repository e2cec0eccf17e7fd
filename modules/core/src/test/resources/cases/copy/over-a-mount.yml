args:
  content: a
  dest: /etc/hosts
blocked: "a file system is mounted at /etc/hosts, so it cannot be replaced (for now)"
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81a4:8:root:root
  sha256 00
  above folder yes L2V0Yw==
  mounted
  end
