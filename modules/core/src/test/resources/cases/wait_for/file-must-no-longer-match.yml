args:
  path: /run/app/version
  state: absent
  search_regex: "^2[.]0$"
reply: |
  stamp=8b1a9953c4611296a827abf8c47804d7e6c49c6b8b1a9953c4611296a827abf8
  text=MS4wCjIuMAo=
acts:
  - kind: CHECK
    subject: /run/app/version
    description: does not match `^2[.]0$`
undo: nothing
