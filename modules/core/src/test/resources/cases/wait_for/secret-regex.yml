args:
  path: /run/app/version
  search_regex: "hunter2"
secret: [search_regex]
reply: |
  stamp=none
acts:
  - kind: CHECK
    subject: /run/app/version
    description: matches the secret pattern
undo: nothing
