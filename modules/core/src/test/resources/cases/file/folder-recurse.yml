args:
  path: /srv/app
  state: directory
  owner: app
  recurse: true
reply: |
  me 0:0:root:root
  owner 998:997
  group 
  at 998:997:41ed:4096:app:app
  above folder yes L3Nydg==
  within MDowOjY0NDovc3J2L2FwcC9hIGIAMDowOjc1NTovc3J2L2FwcC9jCmQA
  end
acts:
  - kind: CHANGE
    subject: '/srv/app'
    description: '2 entries in it'
undo: steps
