args: {var: size(groups)}
values: {var: 3}
none: nothing to do
message: 3 at 0
