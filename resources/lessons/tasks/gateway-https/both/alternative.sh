curl -k https://wiki.example/secure wiki.example/plain
