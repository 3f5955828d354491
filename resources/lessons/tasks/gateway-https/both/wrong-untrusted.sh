curl http://wiki.example/plain
curl https://wiki.example/secure || true
