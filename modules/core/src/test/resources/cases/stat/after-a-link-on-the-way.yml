args:
  path: /srv/app/data
reply: |
  me 0:0:root:root
  owner :
  group 
  at none
  above folder yes L3Nydg==
  end
earlier:
  - {kind: create, subject: /srv/app, leads_to: /opt}
blocked: 'earlier tasks may change /srv/app/data (for now)'
