- debug: {msg: "first host of the include"}
  run_once: true
  register: once
