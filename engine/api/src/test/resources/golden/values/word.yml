name: x
restart: on_failure
