first: 0
last: 0
late: "templated {{ suffix }}"
