argument_specs:
  never: {options: {}}
