i: play_host
