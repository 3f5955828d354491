kubectl set image deployment hello hello=nginx:1.277 || true
