- debug: {msg: "x={{ x }}"}
  vars: {x: task}
