ssh node01 curl -sS -m 2 10.96.0.80 | tee page.html
