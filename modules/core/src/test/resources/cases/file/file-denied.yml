args:
  path: /root/x
  mode: "0600"
fails: 'cannot access /root/x: Permission denied'
reply: |
  me 1000:1000:deploy:deploy
  owner :
  group 
  denied c3RhdDogY2Fubm90IHN0YXR4ICcvcm9vdC94JzogUGVybWlzc2lvbiBkZW5pZWQ=
