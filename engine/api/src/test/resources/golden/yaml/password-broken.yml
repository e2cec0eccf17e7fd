db_password: hunter2: x
