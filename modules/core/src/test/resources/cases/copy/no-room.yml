args:
  content: "text"
  dest: /srv/f
blocked: "/srv has 3 bytes free, but /srv/f needs 4 bytes (for now)"
reply: |
  me 0:0:root:root
  owner :
  group 
  at none
  above folder yes =/srv
  free 3
  end
