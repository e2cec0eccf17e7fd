- debug: {msg: "optional"}
  when: wanted
