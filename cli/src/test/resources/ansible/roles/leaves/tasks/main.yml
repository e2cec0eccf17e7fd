- meta: end_role
  when: number == 2
- debug: {msg: "rest of the role"}
