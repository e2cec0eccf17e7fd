share: %40
