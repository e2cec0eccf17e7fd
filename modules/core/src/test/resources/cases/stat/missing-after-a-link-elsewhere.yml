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
  - {kind: create, subject: /srv/other, leads_to: /srv}
none: nothing to do
result: 'stat = exists = false, path = /srv/app/data'
