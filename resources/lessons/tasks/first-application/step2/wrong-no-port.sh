kubectl expose deployment hello || true
