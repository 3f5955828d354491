curl -m 2 hello || true
