wget -qO- wiki.example/who-wins
