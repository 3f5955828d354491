curl --cacert wiki.crt https://wiki.example/secure
