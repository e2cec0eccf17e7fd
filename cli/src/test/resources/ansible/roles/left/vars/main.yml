left_var: left
