curl http://wiki.example/plain
curl --cacert wiki.crt https://wiki.example/secure
