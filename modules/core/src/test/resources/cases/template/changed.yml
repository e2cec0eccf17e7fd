args:
  src: app.mustache
  dest: /srv/app.conf
content: "port 1"
shows: "port 2 → port 1"
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81a4:6:root:root
  sha256 78be91fa591cec2e98254ceb2b89175e586c46631226c39fa20c018b46f4b894
  text cG9ydCAy
  above folder yes L3Nydg==
  end
acts:
  - kind: CHANGE
    subject: '/srv/app.conf'
    description: 'content, 1 line'
undo: steps
