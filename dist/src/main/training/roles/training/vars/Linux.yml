directory: "{{ folder }}/role"
