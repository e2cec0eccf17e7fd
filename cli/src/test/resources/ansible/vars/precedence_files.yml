p10: vars_files
p11: vars_files
