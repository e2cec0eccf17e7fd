```yaml
- hosts: all
```
