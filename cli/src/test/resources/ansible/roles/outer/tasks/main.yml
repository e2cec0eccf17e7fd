- include_role: {name: base}
- include_role: {name: base}
  vars: {tint: include}
- import_role: {name: base}
  vars: {tint: import}
- debug: {msg: "outer: {{ shared }} {{ role_name }} {{ role_path | basename }}"}
