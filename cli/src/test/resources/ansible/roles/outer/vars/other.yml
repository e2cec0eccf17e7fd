left_var: other vars
