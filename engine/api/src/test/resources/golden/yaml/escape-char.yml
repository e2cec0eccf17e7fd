a: [31mred
