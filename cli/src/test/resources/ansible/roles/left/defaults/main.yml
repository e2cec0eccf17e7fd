left_default: left
shared: left
