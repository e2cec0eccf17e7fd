- debug: {msg: "{{ outer }} {{ position }} {{ item }} {{ ansible_loop.last }}"}
  loop: [1, 2]
- include_tasks: item.yml
  loop: ["{{ outer }}x", "{{ outer }}y"]
