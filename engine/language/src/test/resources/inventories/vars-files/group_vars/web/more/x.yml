extra: from a nested folder
