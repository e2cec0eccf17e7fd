args: {}
blocked: failed as requested by the playbook (for now)
