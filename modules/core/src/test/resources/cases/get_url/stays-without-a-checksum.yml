args:
  url: https://example.org/app-7
  dest: /opt/app
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81a4:5:root:root
  sha256 2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824
  above folder yes L29wdA==
  end
none: nothing to do
