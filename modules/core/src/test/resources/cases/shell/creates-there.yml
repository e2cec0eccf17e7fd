args:
  cmd: dpkg -l > packages.txt
  chdir: /srv
  creates: packages.txt
reply: creates
none: nothing to do
