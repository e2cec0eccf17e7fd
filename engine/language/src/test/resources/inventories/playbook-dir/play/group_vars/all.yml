a: play_all
b: play_all
c: play_all
