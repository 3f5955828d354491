curl -i -H 'Host: blog.example' http://wiki.example/who-wins
