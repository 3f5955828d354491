curl -i http://wiki.example/who-wins
