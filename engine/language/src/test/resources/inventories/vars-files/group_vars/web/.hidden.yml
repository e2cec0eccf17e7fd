order: ignored
