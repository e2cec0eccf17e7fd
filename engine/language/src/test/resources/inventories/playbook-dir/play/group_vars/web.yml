b: play_web
