- debug: {msg: "{{ by }}: untagged"}
- debug: {msg: "{{ by }}: b"}
  tags: b
