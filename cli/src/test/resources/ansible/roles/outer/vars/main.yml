left_var: outer
