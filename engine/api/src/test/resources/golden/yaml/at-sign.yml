mail: @example
