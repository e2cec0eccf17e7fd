a: {{ x | default("y") }}
b: 1
