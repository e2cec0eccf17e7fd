args:
  content: "text"
  dest: /srv/f
  mode: "0600"
  force: false
none: nothing to do
reply: |
  me 0:0:root:root
  owner :
  group 
  at 0:0:81ed:25000000:root:root
  sha256 2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881
  above folder yes L3Nydg==
  end
