p11: role vars
p12: role vars
