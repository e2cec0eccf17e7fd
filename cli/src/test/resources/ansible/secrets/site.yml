# Every secret starts with the word that SecretsTest searches for.
- hosts: h1
  gather_facts: false
  vars_files: [plain.yml]
  roles: [vaulted]
