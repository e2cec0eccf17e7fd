from_role: role
